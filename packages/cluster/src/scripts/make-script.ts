/** Makes the generated scripts with new tokens, and writes them to SCRIPT_DIR (docs/joining.md#the-script). */
import { createHash, randomBytes } from 'node:crypto';
import type { SetupSecondaryReply } from '@proxpanel/contracts/cluster/membership';
import { Fault } from '@proxpanel/contracts/fault';
import { majorVersionOf } from '@proxpanel/failover/versions/postgres-versions';
import type { ScriptsContext } from './context.ts';
import { authoritiesOf } from '../ports/shared/certificates/cluster-certificates.ts';
import { mainPeer, requireMembership, slotNameOf, standbySourceOf } from '../state/membership.ts';
import type { JoinScript } from '../ports/node-file.ts';
import { withNewScript, type REJOIN_SCRIPT_NAME } from '../state/script-progress.ts';
import { scriptCommand, SETUP_SCRIPT_NAME } from './join-script.ts';
import { renderScript, type ScriptInput } from './render-script.ts';
import headingJoin from './sh/heading-join.sh';
import stepsJoin from './sh/steps-join.sh';
import usageJoin from './sh/usage-join.sh';

/** The credential token can be used once, within 15 minutes (docs/joining.md#the-script). */
const CREDENTIAL_LIFETIME_MS = 15 * 60_000;

export interface ScriptToMake {
  readonly name: typeof SETUP_SCRIPT_NAME | typeof REJOIN_SCRIPT_NAME;
  /** Size of main's database, or the best estimate of it. */
  readonly databaseBytes: number;
  /** True: this server already follows main. It continues until the script replaces its data. */
  readonly follows: boolean;
  /** See `attempt` in `ports/node-file.ts`. */
  readonly attempt?: number | undefined;
  readonly cloneAgain?: JoinScript['clone_again'];
  readonly render: (input: ScriptInput) => string;
}

export function sha256Of(token: string): string {
  return createHash('sha256').update(token).digest('hex');
}

/**
 * Makes setup_replica.sh. Throws NOT_CONFIGURED outside a cluster, NOT_SECONDARY on main, and PREFLIGHT_FAILED when
 * POSTGRES_CONTROL is not set.
 */
export function makeSetupScript(context: ScriptsContext, databaseBytes: number): Promise<SetupSecondaryReply> {
  const follows = context.nodeFile.get().join_script?.finished ?? false;
  return makeScript(context, { name: SETUP_SCRIPT_NAME, databaseBytes, follows, render: renderSetupReplicaScript });
}

/**
 * Makes a script. From then on, the tokens of the previous script are not valid, whether it was setup_replica.sh or
 * rejoin.sh.
 */
export async function makeScript(context: ScriptsContext, making: ScriptToMake): Promise<SetupSecondaryReply> {
  const membership = requireMembership(context.nodeFile.get());
  const main = mainPeer(membership);
  if (main === null || main.node_id === membership.node_id) {
    throw new Fault('NOT_SECONDARY', 'Only a secondary needs such a script; this server is main.');
  }
  const { postgresControl: control, commands, scriptDirectory } = context.own;
  // Without a package, the admin may have copied the script to another place, and the script itself knows where it is.
  const isPackaged = commands.installed_by !== 'hand';
  if (control === null) {
    throw new Fault(
      'PREFLIGHT_FAILED',
      'Set POSTGRES_CONTROL, so that the script knows how to stop this PostgreSQL, and restart the panel.',
    );
  }
  const credentialToken = randomBytes(24).toString('base64url');
  const phaseToken = randomBytes(24).toString('base64url');
  const nowMs = context.clock.nowMs();
  const view = context.database.view();
  const slotName = slotNameOf(membership.node_id);
  const tls = standbySourceOf(membership)?.tls;
  const text = making.render({
    nodeId: membership.node_id,
    slotName,
    mainHost: main.address,
    mainPort: main.postgres_port,
    replicationUser: membership.replication.user,
    // Before TLS is fully on, main may not offer it yet.
    authorities: tls?.isRequired === true ? await authoritiesOf(tls.trustedSecrets) : undefined,
    mainDisplayName: main.display_name,
    ownDisplayName: membership.display_name,
    postgresMajor: view.versionNum === null ? null : majorVersionOf(view.versionNum),
    control,
    dataDirectory: view.dataDirectory,
    localApiUrl: context.own.localApiUrl,
    panelUrl: context.own.apiUrl,
    ...(isPackaged ? { runAgain: scriptCommand(context.own, `${scriptDirectory}/${making.name}`) } : {}),
    inPostgres: commands.in_postgres,
    credentialToken,
    phaseToken,
    requiredBytes: Math.ceil(making.databaseBytes),
    generatedAt: new Date(nowMs).toISOString(),
  });
  const path = await context.host.writeScript(making.name, text);
  const script: JoinScript = {
    main_address: main.address,
    script_path: path,
    script_sha256: sha256Of(text),
    credential_sha256: sha256Of(credentialToken),
    credential_expires_at: new Date(nowMs + CREDENTIAL_LIFETIME_MS).toISOString(),
    phase_token_sha256: sha256Of(phaseToken),
    database_bytes: making.databaseBytes,
    ...(making.attempt === undefined ? {} : { attempt: making.attempt }),
    ...(making.cloneAgain === undefined ? {} : { clone_again: making.cloneAgain }),
    phases: [],
    finished: making.follows,
  };
  await context.nodeFile.update((current) => withNewScript(current, script));
  return {
    node_id: membership.node_id,
    slot_name: slotName,
    script_path: path,
    script_command: scriptCommand(context.own, path),
  };
}

/** Returns the text of setup_replica.sh; see renderScript. */
export function renderSetupReplicaScript(input: ScriptInput): string {
  return renderScript(
    {
      name: 'setup_replica.sh',
      heading: headingJoin,
      values: { ASIDE_LABEL: 'join', NO_SLOT_REMEDY: 'join this server again from its panel page.' },
      usage: usageJoin,
      steps: stepsJoin,
    },
    input,
  );
}
