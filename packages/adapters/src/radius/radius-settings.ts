/** The values from which the command makes this server's FreeRADIUS configuration. */
import type { Login } from '@proxpanel/contracts/cluster/peer';

export interface DatabaseHost {
  /** Name or address, IPv6 without brackets. */
  readonly host: string;
  readonly port: number;
}

export interface RadiusSettings {
  /** The directory of the configuration. FreeRADIUS gets it as `freeradius -d`. */
  readonly directory: string;
  /** Accounting records wait here until main's database has them. */
  readonly spoolDirectory: string;
  readonly authenticationPort: number;
  readonly accountingPort: number;
  /** False on a machine without IPv6: FreeRADIUS could not open an IPv6 socket there, and would not start. */
  readonly hasIpv6: boolean;
  /** The account that FreeRADIUS changes to when root starts it; null: FreeRADIUS keeps the account that started it. */
  readonly account: string | null;
  readonly login: Login;
  readonly databaseName: string;
  /** This server's own database. */
  readonly local: DatabaseHost;
  /** The databases of all servers that can be main, this server first. */
  readonly members: readonly DatabaseHost[];
  readonly encryptionKey: string;
}

/** One file of the configuration, by its name in the directory. */
export interface ConfigurationFile {
  readonly name: string;
  readonly text: string;
}

/**
 * The names of the spools: directories in which accounting records wait for main. Main's database takes one record at a time
 * from each spool. So four records can be on their way to another data centre at once. All records of one session go to the
 * same spool and stay in their order.
 */
export const spoolNames = ['0', '1', '2', '3'] as const;

/** The directory beside the spools for records that the database refuses for their data. Each file is one record. */
export const SET_ASIDE_DIRECTORY = 'set-aside';
