/** One way to stop and start PostgreSQL: the interface `PostgresControlPort` without its field `kind`. */
import type { PostgresControlPort } from '@proxpanel/cluster/ports/postgres-ports';

export type PostgresControlMethod = Omit<PostgresControlPort, 'kind'>;
