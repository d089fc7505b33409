import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { blockNamed } from './manual-blocks.ts';
import { RadiusServer } from './radius-server.ts';

/** The configuration of Debian's package. Only root and FreeRADIUS' own user may read it. */
const PACKAGE_DIRECTORY = '/etc/freeradius/3.0';

/**
 * A FreeRADIUS with the configuration of its own package. It gets the changes that docs/radius-setup.md tells an admin to make. Beside
 * them, only ports, accounts and directories of the machine are other ones, so that several can run at once.
 */
export class StockRadius extends RadiusServer {
  readonly stockDirectory = join(this.server.directory, 'stock-raddb');

  override async configure(): Promise<string> {
    const output = await super.configure();
    await cp(PACKAGE_DIRECTORY, this.stockDirectory, { recursive: true, verbatimSymlinks: true });
    await this.#applyDocument();
    const files = join(this.server.directory, 'stock-files');
    await mkdir(join(files, 'radacct'), { recursive: true });
    await this.#edit('radiusd.conf', [
      [/^(raddbdir = ).*$/m, `$1${this.stockDirectory}`],
      [/^(logdir = ).*$/m, `$1${files}`],
      [/^(run_dir = ).*$/m, `$1${files}`],
      [/^\s*(?:user|group) = freerad$/gm, ''],
    ]);
    await this.#edit('sites-available/default', [
      [/^listen \{[^]*?^\}/gm, ''],
      [/^server default \{$/m, `$&\n${this.#listen('auth', this.port)}${this.#listen('acct', this.accountingPort)}`],
    ]);
    await this.#edit('sites-available/inner-tunnel', [[/^listen \{[^]*?^\}/gm, '']]);
    return output;
  }

  protected override command(): readonly string[] {
    const serviceFile = `PGSERVICEFILE=${join(this.directory, 'pg_service.conf')}`;
    return ['env', serviceFile, 'freeradius', '-f', '-l', 'stdout', '-d', this.stockDirectory];
  }

  /** Turns the package's module `sql` on, and changes its files with the commands of the document. */
  async #applyDocument(): Promise<void> {
    const commands = [...blockNamed('radius-stock').matchAll(/^sed -i '(.*)' (\S+)$/gm)];
    if (commands.length === 0) throw new Error('docs/radius-setup.md has no sed command');
    for (const [, script = '', name = ''] of commands) {
      await this.server.run(['sed', '-i', script, join(this.stockDirectory, name)]);
    }
    await symlink('../mods-available/sql', join(this.stockDirectory, 'mods-enabled/sql'));
  }

  #listen(type: string, port: number): string {
    return `listen {\n\ttype = ${type}\n\tipaddr = ${this.server.address}\n\tport = ${String(port)}\n}\n`;
  }

  async #edit(name: string, changes: readonly (readonly [RegExp, string])[]): Promise<void> {
    const path = join(this.stockDirectory, name);
    const text = await readFile(path, 'utf8');
    await writeFile(
      path,
      changes.reduce((edited, [pattern, replacement]) => edited.replace(pattern, replacement), text),
    );
  }
}
