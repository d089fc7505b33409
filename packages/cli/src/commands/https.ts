/** `proxpanel-cluster https`: adds or removes this server's https listener, or says what it serves (docs/security.md#https). */
import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost } from '@proxpanel/adapters/environment/own-server';
import { random } from '@proxpanel/adapters/host/clock';
import { describeListener, type HttpsSetting } from '@proxpanel/adapters/host/https/https-files';
import { parseCertificate, type GivenFile } from '@proxpanel/adapters/host/https/parse-certificate';
import { allowRootCopies } from '@proxpanel/adapters/host/https/root-copies';
import { makeSelfSigned } from '@proxpanel/adapters/host/https/self-signed';
import { sendsHsts } from '@proxpanel/cluster/ports/https-listener';
import { Fault } from '@proxpanel/contracts/fault';
import { normalizeTyped } from '@proxpanel/contracts/values/text';
import { asAccount, ownerOf, switchToOwnerOf } from '../cli-environment.ts';
import { clock } from '../clock.ts';
import { switchArgument } from '../cluster/switch-argument.ts';
import { certificateCommand } from '@proxpanel/contracts/messages/host-commands';
import { describeHttps } from '../https/describe-https.ts';
import { isStream, readGivenFile } from '../https/read-given-files.ts';
import { isPanelRunning, readHttps, switchOff, switchOn, type StoredHttps } from '../https/switch-https.ts';
import type { Terminal } from '../terminal.ts';

const HTTPS_PORT = 443;

interface HttpsOptions {
  readonly selfSigned?: boolean;
  readonly cert?: string;
  readonly key?: string;
  readonly port?: number;
}

interface Host {
  readonly environment: Environment;
  readonly panel: { readonly uid: number; readonly gid: number };
  /** Whether this command may tell root's agent which files to copy. */
  readonly hasAgent: boolean;
}

export function addHttpsCommand(program: Command, readEnvironment: () => Environment, terminal: Terminal): void {
  program
    .command('https')
    .addArgument(switchArgument('[state]', 'without it: say what it is'))
    .description("serve this server's page by https too, without a restart")
    .addOption(new Option('--self-signed', 'make a certificate; browsers warn of it').conflicts(['cert', 'key']))
    .option('--cert <file>', 'your certificate with its chain; - is standard input')
    .option('--key <file>', 'its private key, unless that is in the same file')
    .option('--port <port>', 'default: the present one, or 443', parsePort)
    .action(async (state: 'on' | 'off' | undefined, options: HttpsOptions, command: Command) => {
      if (state === 'on' && (options.selfSigned ?? options.cert ?? options.key) === undefined) {
        command.error('error: `https on` needs --self-signed, or --cert FILE --key FILE');
      }
      if (state !== 'on' && Object.keys(options).length > 0) command.error('error: only `https on` takes options');
      terminal.say((await runHttps(readEnvironment(), state, options)).join('\n'));
    });
}

function parsePort(text: string): number {
  const digits = normalizeTyped(text);
  if (/^\d+$/.test(digits) && Number(digits) >= 1 && Number(digits) <= 65_535) return Number(digits);
  throw new InvalidArgumentError('A port is a number from 1 to 65535.');
}

async function runHttps(environment: Environment, wanted: 'on' | 'off' | undefined, options: HttpsOptions) {
  const { stateDir, tls, nodeAddress } = environment;
  if (tls !== null) {
    const sentence = `This server serves https on port ${String(environment.port)}, because TLS_CERT_PATH is set.`;
    if (wanted === undefined) return [sentence];
    throw new Fault('INVALID_REQUEST', `${sentence} Change that in the panel's variables.`);
  }
  const panel = ownerOf(stateDir);
  const isRoot = process.getuid?.() === 0;
  // Root keeps its rights for the admin's files and the agent's links. All in STATE_DIR is done as the panel.
  if (!isRoot) switchToOwnerOf(stateDir);
  else if (panel.uid !== 0) process.setgroups?.([panel.gid]);
  const host = { environment, panel, hasAgent: isRoot && commandsOfHost(environment).installed_by === 'debian' };
  if (wanted === 'on') return turnOn(host, options);
  if (wanted === 'off') return turnOff(host);
  return asAccount(panel, async () => {
    const stored = await readHttps(stateDir);
    if (stored === null) return ['https is off: passwords cross the network in clear, unless a proxy encrypts them.'];
    return describeHttps(stored, nodeAddress, await isPanelRunning(stateDir));
  });
}

function readPresent({ environment, panel }: Host): Promise<StoredHttps | null> {
  // Both `on` and `off` replace a damaged setting.
  return asAccount(panel, () => readHttps(environment.stateDir).catch(() => null));
}

async function turnOn(host: Host, options: HttpsOptions): Promise<string[]> {
  const { environment, panel, hasAgent } = host;
  const before = await readPresent(host);
  const port = options.port ?? before?.setting.port ?? HTTPS_PORT;
  if (port === environment.port) {
    throw new Fault('INVALID_REQUEST', `The panel serves http on port ${String(port)}. Choose another with --port.`);
  }
  const given = options.selfSigned ? await generate(environment.nodeAddress, before) : await load(host, options);
  const setting = { id: random.uuid(), port, ...given, is_copied_by_root: hasAgent && given.source === 'files' };
  const allowedBefore = hasAgent ? await allowRootCopies(setting.files) : null;
  try {
    const state = await asAccount(panel, () => switchOn(environment, setting, before));
    const unanswered = { ...setting, follows_files: false, port_problem: null, renewal_problem: null };
    return describeHttps({ setting, state: state ?? unanswered }, environment.nodeAddress, state !== null);
  } catch (error) {
    if (allowedBefore !== null) await allowRootCopies(allowedBefore);
    throw error;
  }
}

type Certificate = Pick<HttpsSetting, 'pem' | 'source' | 'files'>;

/** Keeps a certificate that still fits, because browsers have accepted it. */
async function generate(address: string, before: StoredHttps | null): Promise<Certificate> {
  const kept = before?.setting.source === 'generated' && isFor(address, before.state.pem) ? before.state.pem : null;
  return { pem: kept ?? (await makeSelfSigned(address, clock.nowMs())), source: 'generated', files: [] };
}

function isFor(address: string, pem: string): boolean {
  const certificate = new X509Certificate(pem);
  return (isIP(address) ? certificate.checkIP(address) : certificate.checkHost(address)) !== undefined;
}

async function load({ environment, panel }: Host, { cert, key }: HttpsOptions): Promise<Certificate> {
  const named = [cert, key].filter((path) => path !== undefined);
  const paths = [...new Set(named.map((path) => (isStream(path) ? path : resolve(path))))];
  const files: GivenFile[] = [];
  for (const path of paths) {
    const file = await readGivenFile(path, panel).catch((error: unknown) => {
      if (!(error instanceof Fault) || commandsOfHost(environment).installed_by !== 'docker') throw error;
      const pipe = certificateCommand(commandsOfHost(environment));
      throw new Fault('HOST_FAULT', `${error.message} The container does not see the host's files. Run: ${pipe}`);
    });
    files.push(file);
  }
  const pem = parseCertificate(files, clock.nowMs());
  return paths.some(isStream) ? { pem, source: 'input', files: [] } : { pem, source: 'files', files: paths };
}

async function turnOff(host: Host): Promise<string[]> {
  const before = await readPresent(host);
  await asAccount(host.panel, () => switchOff(host.environment.stateDir));
  if (host.hasAgent) await allowRootCopies([]);
  const hadHsts = before !== null && sendsHsts(describeListener(before.setting, before.state), host.environment.port);
  const hsts = "Browsers that used the certificate's name insist on https there for up to a day. The IP address works.";
  return ['https is off.', ...(hadHsts ? [hsts] : [])];
}
