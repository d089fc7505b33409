/** One way to stop and start PostgreSQL: the interface `PostgresControlPort` without what needs no control. */
import type { PostgresControlPort } from '@proxpanel/cluster/ports/postgres-ports';

export type PostgresControlMethod = Omit<PostgresControlPort, 'kind' | 'findOrphans' | 'endOrphans'> & {
  /** Missing: the end of a container, or the supervisor, ends them. */
  endOrphans?: PostgresControlPort['endOrphans'];
};
