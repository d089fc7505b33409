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
  /** The spool's directory gives new files the panel's group, which may then read the reject log. */
  readonly isRejectLogShared: boolean;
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

/** The directories in which accounting records wait for main. */
export const SPOOL_DIRECTORIES = ['0', '1', '2', '3'] as const;

export interface Spool {
  /** The first hexadecimal digit of its records' `acctuniqueid`. So all records of one session stay in one spool, in their order. */
  readonly digit: string;
  /** The file that takes new records, relative to `spoolDirectory`. pass-spool.pl gives it to the reader, by removing its `.new`. */
  readonly file: string;
  /** A pattern for the files that its reader delivers. */
  readonly pattern: string;
}

/**
 * Main takes one record at a time from each spool, so 16 spools store up to 320 records a second over a round trip of 50 ms.
 *
 * Four spools share a directory, because release 2.2.0 delivers every file `detail*` there, and so a downgrade strands no record.
 * A directory's first spool also delivers what 2.2.0 and `radius-replay` leave: `detail`, and `detail-` with a hash. Its pattern
 * tells these files from the other spools' by their last character.
 */
export const SPOOLS: readonly Spool[] = SPOOL_DIRECTORIES.flatMap((directory, index) =>
  [0, 1, 2, 3].map((place): Spool => {
    const digit = (4 * index + place).toString(16);
    if (place === 0) return { digit, file: `${directory}/detail.new`, pattern: `${directory}/detai*[l0-9a-f]` };
    const pattern = `${directory}/detail-${digit}.records`;
    return { digit, file: `${pattern}.new`, pattern };
  }),
);

/** The directory beside the spools for records that the database refuses for their data. Each file is one record. */
export const SET_ASIDE_DIRECTORY = 'set-aside';

/** The files of the reject log in `spoolDirectory`, the newer one first. */
export const REJECT_LOGS = ['rejects.log', 'rejects.1.log'] as const;
