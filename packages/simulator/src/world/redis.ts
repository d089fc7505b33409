/** A model of one Redis: whom it follows, and whether another one may follow it (docs/safety.md#redis). It has no keys. */
export interface Redis {
  /** `hung`: it takes connections, and answers none. */
  state: 'up' | 'hung' | 'down';
  /** The address of the Redis that it follows. */
  follows: string | null;
  /** It has the users with which the other members sign in. */
  hasUsers: boolean;
}

/** Ends Redis. It loses its source and its users, as in docker, where no file keeps them. */
export function killRedis(redis: Redis): void {
  redis.state = 'down';
  redis.follows = null;
  redis.hasUsers = false;
}
