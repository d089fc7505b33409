/** One use of each endpoint that writes records, accounts or settings. They run in this order. */
import { expect } from 'vitest';
import { endpoints, type BodyInputOf, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import { noisePng } from '@proxpanel/panel/testing/png';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { importByApi } from '../support/imports.ts';
import { putImage } from '../support/uploads.ts';
import {
  call,
  changedOf,
  longestNote,
  PASSWORD,
  removedOf,
  ROUTER_ADDRESS,
  ROUTER_SECRET,
  routerLoginsOf,
  versionOf,
  type Act,
  type Stage,
} from './stage.ts';

type Acts = Partial<Record<EndpointName, Act>>;

const LONGEST_NOTE = longestNote('"');
const SPEEDS = { download_kbps: 4_000, upload_kbps: 1_000 };

const TABLES = { subscribers: 'subscribers', services: 'services', routers: 'nas_devices', rules: 'bandwidth_rules' };

function changing<Name extends EndpointName>(
  name: Name,
  kind: keyof typeof TABLES,
  values: Omit<BodyInputOf<Name>, 'row_version'>,
): Act {
  return async (stage) => {
    for (const id of changedOf(stage, stage.records[kind])) {
      const body = { ...values, ...(await versionOf(stage, TABLES[kind], id)) };
      await call(stage.panel, name, body as BodyInputOf<Name>, { id });
    }
  };
}

function removing(name: `remove${'Subscriber' | 'Service' | 'Nas' | 'BandwidthRule'}`, kind: keyof typeof TABLES): Act {
  return async (stage) => {
    for (const id of removedOf(stage, stage.records[kind]))
      await call(stage.panel, name, await versionOf(stage, TABLES[kind], id), { id });
  };
}

const recordActs: Acts = {
  async importSubscribers({ panel, side }) {
    const file = `username,password,note\nimported,${PASSWORD},${side}\nfrom-a-file,${PASSWORD},`;
    expect(await importByApi(panel, file, 'dry_run=true')).toMatchObject({ outcome: 'checked' });
    expect(await importByApi(panel, `${file}\nimported,,`)).toMatchObject({ outcome: 'invalid' });
    expect(await importByApi(panel, file, 'update=true')).toMatchObject({ counts: { added: 1, updated: 1 } });
  },
  async bulkAction(stage) {
    const ids = changedOf(stage, stage.records.subscribers);
    expect(await call(stage.panel, 'bulkAction', { action: 'disable', ids })).toMatchObject({ counts: { changed: 2 } });
  },
  async undoMassChange({ panel, records }) {
    await call(panel, 'bulkAction', { action: 'delete', ids: [records.subscribers.kept] });
    const [deletion] = (await call(panel, 'listMassChanges')).rows;
    expect(await call(panel, 'undoMassChange', {}, { id: deletion?.id ?? '' })).toMatchObject({
      counts: { restored: 1 },
    });
  },
  createSubscriber: ({ panel }) =>
    panel.expectOk(
      panel.post(
        endpoints.createSubscriber.path,
        { username: 'new', password: PASSWORD, note: LONGEST_NOTE },
        { headers: { 'idempotency-key': 'the-same-on-both-sides' } },
      ),
    ),
  changeSubscriber: changing('changeSubscriber', 'subscribers', { password: 'another', note: LONGEST_NOTE }),
  removeSubscriber: removing('removeSubscriber', 'subscribers'),
  createService: ({ panel }) => call(panel, 'createService', { name: 'new', ...SPEEDS }),
  changeService: changing('changeService', 'services', SPEEDS),
  removeService: removing('removeService', 'services'),
  createBandwidthRule: ({ panel, records }) =>
    call(panel, 'createBandwidthRule', {
      ...SPEEDS,
      service_id: records.services.kept,
      name: 'new',
      from_time: '03:00',
      to_time: '04:00',
    }),
  changeBandwidthRule: changing('changeBandwidthRule', 'rules', SPEEDS),
  removeBandwidthRule: removing('removeBandwidthRule', 'rules'),
  createNas: ({ panel }) => call(panel, 'createNas', { name: 'new', address: '127.0.2.1', secret: ROUTER_SECRET }),
  changeNas: changing('changeNas', 'routers', { secret: 'another-secret' }),
  removeNas: removing('removeNas', 'routers'),
  createTransaction: ({ panel, records }) =>
    call(panel, 'createTransaction', { reseller_id: records.reseller, amount_minor: 100, note: LONGEST_NOTE }),
  createInvoice: ({ panel, records }) =>
    call(panel, 'createInvoice', { subscriber_id: records.subscribers.kept, amount_minor: 100 }),
  async changeInvoice(stage) {
    const id = stage.records.invoice;
    await call(stage.panel, 'changeInvoice', { ...(await versionOf(stage, 'invoices', id)), status: 'paid' }, { id });
  },
  testCoa: ({ panel, records }) => call(panel, 'testCoa', undefined, { id: records.coaRouter }),
  disconnectSubscriber: ({ panel, records }) =>
    call(panel, 'disconnectSubscriber', undefined, { id: records.subscribers.kept }),
  async settleHeldDisconnects({ panel, server }) {
    await server.postgres.query(`
      INSERT INTO cluster_coa_queue (radacctid, acctsessionid, task, source, reason, ordered_at, hold, held_at)
      SELECT radacctid, acctsessionid, 'disconnect', '${ROUTER_ADDRESS}', 'manual', now(), 'burst', now()
        FROM radacct WHERE username = 'imported'`);
    const body = { action: 'send', until: '2099-01-01T00:00:00.000Z' } as const;
    expect((await call(panel, 'settleHeldDisconnects', body)).count).toBeGreaterThan(0);
  },
};

/** With as many addresses as a channel may have. */
async function saveMailChannel({ panel, receivers }: Stage, letter: string, id?: string): Promise<string> {
  const path = endpoints.createChannel.path;
  const mail = { kind: 'email', name: 'mail', host: '127.0.0.1', port: receivers.smtpPort, security: 'none' };
  const address = `${letter.repeat(64)}@example.com`;
  const body = { ...mail, enabled: false, from: address, to: Array.from({ length: 20 }, () => address) };
  const reply =
    id === undefined ? panel.post<{ id: string }>(path, body) : panel.put<{ id: string }>(`${path}/${id}`, body);
  return (await panel.expectOk(reply)).id;
}

const settingActs: Acts = {
  changePanelSettings: async (stage) =>
    call(stage.panel, 'changePanelSettings', {
      ...(await versionOf(stage, 'panel_settings')),
      company_name: stage.side,
    }),
  changeRadiusSettings: async (stage) =>
    call(stage.panel, 'changeRadiusSettings', {
      ...(await versionOf(stage, 'radius_settings')),
      time_zone: 'Asia/Beirut',
      interim_interval_seconds: 120,
      router_logins: routerLoginsOf(stage.side),
    }),
  changeRetention: async (stage) =>
    call(stage.panel, 'changeRetention', {
      ...(await versionOf(stage, 'retention_settings')),
      keep_days: { sessions: 90, daily_counters: 90, audit_log: 90, events: 90 },
      confirmed_rows: 100,
    }),
  changeSettings: ({ panel }) => call(panel, 'changeSettings', { skip_invoice_numbers: false }),
  backupDone: ({ panel }) => call(panel, 'backupDone', { tool: 'pg_dump', server: 'here', size_bytes: 1 }),
  nightlyBackup: ({ panel }) => call(panel, 'nightlyBackup', { state: 'verified', server: 'here' }),
  putUpload: ({ panel }) => putImage(panel, 'logo', noisePng(20, 20)),
  removeUpload: ({ panel }) => call(panel, 'removeUpload', undefined, { kind: 'logo' }),
  createChannel: async (stage) => saveMailChannel(stage, 'b', await saveMailChannel(stage, 'a')),
  async changeChannel(stage) {
    for (const id of changedOf(stage, stage.records.channels))
      await call(stage.panel, 'changeChannel', { kind: 'webhook', name: id }, { id });
  },
  testChannel: ({ panel, records }) => call(panel, 'testChannel', {}, { id: records.channels.kept }),
  async removeChannel(stage) {
    for (const id of removedOf(stage, stage.records.channels))
      await call(stage.panel, 'removeChannel', undefined, { id });
  },
  async setHeartbeatUrl({ panel, receivers }) {
    await call(panel, 'setHeartbeatUrl', { url: `${receivers.url}/another` });
    await call(panel, 'setHeartbeatUrl', { url: null });
  },
};

const newPassword = ({ panel, server }: Stage): Promise<unknown> =>
  call(panel, 'changePerson', { password: PASSWORD, own_password: server.adminPassword }, { name: 'clerk' });

const signIn = ({ server }: Stage): Promise<PanelClient> => server.panel().signIn('clerk', PASSWORD);

/** Returns the id of a new session of the clerk, once the database has it. */
async function beginSession(stage: Stage): Promise<{ id: string; clerk: PanelClient }> {
  const clerk = await signIn(stage);
  const { sessions } = await call(clerk, 'listSessions');
  const id = sessions.find((session) => session.is_current)?.id ?? '';
  await expect.poll(() => stage.server.postgres.query('SELECT FROM sign_ins WHERE jti = $1', [id])).toHaveLength(1);
  return { id, clerk };
}

async function endSession(stage: Stage, end: (clerk: PanelClient, id: string) => Promise<unknown>): Promise<void> {
  const { id, clerk } = await beginSession(stage);
  await end(clerk, id);
  const stored = () => stage.server.postgres.query('SELECT FROM revoked_tokens WHERE jti = $1', [id]);
  await expect.poll(stored).toHaveLength(1);
}

async function turnSecondFactorOnAndOff(stage: Stage): Promise<void> {
  const clerk = await signIn(stage);
  // The servers tell each other which codes were used.
  const secret = stage.side.toUpperCase().padEnd(32, 'A');
  const body = { current_password: PASSWORD, secret, code: await createAuthenticatorApp(secret).nextCode() };
  const { token, recovery_codes: codes } = await call(clerk, 'turnOnSecondFactor', body);
  await call(clerk.useToken(token), 'turnOffSecondFactor', { current_password: PASSWORD, code: codes[0] ?? '' });
}

const accountActs: Acts = {
  createReseller: ({ panel }) =>
    call(panel, 'createReseller', { username: 'kiosk', display_name: 'Kiosk', password: PASSWORD }),
  async changeReseller(stage) {
    const id = stage.records.reseller;
    await call(stage.panel, 'changeReseller', { ...(await versionOf(stage, 'users', id)), password: PASSWORD }, { id });
  },
  createPerson: ({ panel, server }) =>
    call(panel, 'createPerson', {
      username: 'new',
      role: 'viewer',
      password: PASSWORD,
      own_password: server.adminPassword,
    }),
  // First, because the winning side refuses the clerk after a change that it lacks.
  changePerson: newPassword,
  login: beginSession,
  logout: (stage) => endSession(stage, (clerk) => call(clerk, 'logout', {})),
  endSession: (stage) => endSession(stage, (clerk, id) => call(clerk, 'endSession', undefined, { id })),
  endSessionOf: (stage) =>
    endSession(stage, (_, id) => call(stage.panel, 'endSessionOf', undefined, { name: 'clerk', id })),
  endOtherSessions: async (stage) => call(await signIn(stage), 'endOtherSessions', {}),
  turnOnSecondFactor: turnSecondFactorOnAndOff,
  changePassword: async (stage) =>
    call(await signIn(stage), 'changePassword', { current_password: PASSWORD, new_password: `${PASSWORD}-2` }),
  createToken: ({ panel, server }) =>
    call(panel, 'createToken', { name: 'new', scopes: ['panel'], own_password: server.adminPassword }),
  async revokeToken({ panel, server, records }) {
    await call(panel, 'revokeToken', undefined, { id: records.token });
    await expect.poll(() => server.postgres.query("SELECT FROM api_tokens WHERE name = 'monitor'")).toEqual([]);
  },
};

export const ENDPOINT_ACTS: Acts = { ...recordActs, ...settingActs, ...accountActs };
