/** Makes the commands that an admin runs on a server, for each kind of installation. */
import {
  quoted,
  usualCommands,
  type HostCommands,
  type Installation,
} from '@proxpanel/contracts/messages/host-commands';
import { InvalidPostgresControl, parsePostgresControl, type PostgresControl } from './postgres-control.ts';

/** packaging/docker/compose.yaml gives the containers these names. */
const PANEL_CONTAINER = 'proxpanel-api';
const DATABASE_CONTAINER = 'proxpanel-db';
const REDIS_CONTAINER = 'proxpanel-redis';

/**
 * @param dataDirectory PostgreSQL's, if it is known. Only needed where `postgres_control` does not lead to the socket.
 * @throws InvalidPostgresControl if `postgres_control` has no known form.
 */
export function hostCommands(installation: Installation, dataDirectory: string | null = null): HostCommands {
  const { installed_by: installedBy, postgres_control: text, postgres_port: port } = installation;
  const control = text === null ? null : parsePostgresControl(text);
  // The panel's container cannot control docker. There, POSTGRES_CONTROL says how the agent beside PostgreSQL does it.
  if (installedBy === 'docker') return { ...usualCommands, ...ofCompose, ...ofContainer(DATABASE_CONTAINER) };
  const ofPackage = installedBy === 'debian' ? { update: 'proxpanel-cluster update proxpanel_*.deb' } : {};
  return { ...usualCommands, installed_by: installedBy, ...ofPackage, ...ofPostgres(control, port, dataDirectory) };
}

/** Returns the commands for another member. undefined: it has not said how it is installed, or this version cannot read it. */
export function commandsOfMember(installation: Installation | undefined): HostCommands | undefined {
  try {
    return installation === undefined ? undefined : hostCommands(installation);
  } catch (error) {
    if (error instanceof InvalidPostgresControl) return undefined;
    throw error;
  }
}

const ofCompose: Partial<HostCommands> = {
  installed_by: 'docker',
  in_panel: `docker exec -it ${PANEL_CONTAINER} `,
  restart_redis: `docker restart -t 60 ${REDIS_CONTAINER}; docker logs --tail 30 ${REDIS_CONTAINER}`,
  // Longer than a lease that was extended for a restart.
  restart_panel: `docker restart -t 150 ${PANEL_CONTAINER}`,
  panel_log: `docker logs --tail 30 ${PANEL_CONTAINER}`,
  update: 'tar -xf proxpanel-docker_*.tar.gz && (cd proxpanel && docker compose up --detach)',
};

function ofPostgres(
  control: PostgresControl | null,
  port: number,
  dataDirectory: string | null,
): Partial<HostCommands> {
  switch (control?.kind) {
    case 'docker':
      // Redis then runs in a container, too, and its name is not known.
      return { ...ofContainer(quoted(control.container)), restart_redis: null };
    case 'pg_ctlcluster':
      return ofDebianCluster(control.version, quoted(control.name));
    case 'pg_ctl':
      return ofDataDirectory(quoted(control.dataDirectory), port);
    case 'supervised':
    case undefined:
      if (dataDirectory !== null) return { psql: `${usualCommands.psql} ${placeOf(quoted(dataDirectory), port)}` };
      return port === 5432 ? {} : { psql: `${usualCommands.psql} -p ${String(port)}` };
  }
}

/** The options with which psql finds the socket. A running PostgreSQL has its directory in line 5 of `postmaster.pid`. */
function placeOf(directory: string, port: number): string {
  return `-h "$(sed -n 5p ${directory}/postmaster.pid)" -p ${String(port)}`;
}

function ofContainer(container: string): Partial<HostCommands> {
  return {
    in_postgres: `docker exec -it ${container} `,
    psql: `docker exec ${container} psql -U postgres`,
    postgres_log: `docker logs --tail 30 ${container}`,
    // Without a time, docker kills PostgreSQL after 10 s.
    restart_postgres: `docker restart -t 300 ${container}`,
  };
}

/** A cluster is Debian's word for one PostgreSQL with its data. */
function ofDebianCluster(version: string, name: string): Partial<HostCommands> {
  return {
    psql: `${usualCommands.psql} --cluster ${version}/${name}`,
    postgres_log: `tail -n 30 /var/log/postgresql/postgresql-${version}-${name}.log`,
    restart_postgres: `pg_ctlcluster ${version} ${name} restart`,
  };
}

/** pg_ctl refuses to run as root. It must run as the owner of the data. Debian's pg_ctl is not on the PATH. */
function ofDataDirectory(directory: string, port: number): Partial<HostCommands> {
  const asOwner = `env -C / runuser -u "$(stat -c %U ${directory})" --`;
  const log = `${directory}/startup.log`;
  const program = `"/usr/lib/postgresql/$(cat ${directory}/PG_VERSION)/bin/pg_ctl"`;
  return {
    psql: `${asOwner} psql ${placeOf(directory, port)} -d postgres`,
    postgres_log: `tail -n 30 ${log}`,
    // PostgreSQL keeps the shell's variables. A PGPASSWORD of root would replace the password with which it follows main.
    restart_postgres: `env -i PATH="$PATH" ${asOwner} ${program} -D ${directory} -m fast -l ${log} restart`,
  };
}
