/** Routes for transactions, invoices, bandwidth rules, settings, the audit log and the dashboard (docs/api.md). */
import type { Register } from '../http/endpoints/call.ts';
import { COUNTER_ENTITIES, hasRight } from '@proxpanel/contracts/accounts/rights';
import { idOfPath } from '@proxpanel/panel/ownership';
import type {
  BandwidthRuleStore,
  BusinessCalendar,
  RadiusSettingsStore,
  RecordStore,
  SettingsStore,
} from '@proxpanel/panel/ports';
import { createCompanyName } from '@proxpanel/panel/company-name';
import { createDashboard, type DashboardDeps } from '@proxpanel/panel/dashboard';
import { resolveTime } from '@proxpanel/panel/business-time';
import { exportInvoices } from '@proxpanel/panel/export-invoices';
import { csvReply } from './csv-reply.ts';

export interface RecordDeps extends DashboardDeps {
  readonly calendar: BusinessCalendar;
  readonly records: RecordStore;
  readonly bandwidthRules: BandwidthRuleStore;
  readonly settings: SettingsStore;
  readonly radiusSettings: RadiusSettingsStore;
  readonly nowMs: () => number;
}

export function registerRecordRoutes(register: Register, deps: RecordDeps): void {
  const { records, bandwidthRules, settings, radiusSettings } = deps;
  const readDashboard = createDashboard(deps);
  register('dashboard', ({ user }) => readDashboard(user));
  register('listAudit', ({ user, query }) =>
    records.listAudit(query, hasRight(user, 'seeWholeAuditLog') ? undefined : COUNTER_ENTITIES),
  );
  register('listAuditActors', async () => ({ actors: await records.listAuditActors() }));
  register('listTransactions', ({ query }) => records.listTransactions(query));
  register('createTransaction', ({ user, body, query }) =>
    records.insertTransaction(body, user.username, query.expected_currency),
  );
  register('listInvoices', ({ query }) => records.listInvoices(query));
  register('invoiceTotals', ({ query }) => records.totalInvoices(query));
  register('exportInvoices', async ({ query }) =>
    csvReply(deps, { name: 'invoices', query, write: (writeTime) => exportInvoices(deps, query, writeTime) }),
  );
  register('createInvoice', async ({ user, body, query }) => {
    const dueAt = body.due_at === null ? null : await resolveTime(deps.calendar, body.due_at);
    return records.insertInvoice({ ...body, due_at: dueAt }, user.username, query.expected_currency);
  });
  register('readInvoice', ({ params }) => records.findInvoice(idOfPath(params.id, 'invoice')));
  register('changeInvoice', ({ user, params, body }) =>
    records.updateInvoice(idOfPath(params.id, 'invoice'), body, user.username),
  );
  const rule = 'bandwidth rule';
  register('listBandwidthRules', async () => ({ rules: await bandwidthRules.list() }));
  register('createBandwidthRule', ({ user, body }) => bandwidthRules.insert(body, user.username));
  register('changeBandwidthRule', ({ user, params, body }) =>
    bandwidthRules.update(idOfPath(params.id, rule), body, user.username),
  );
  register('removeBandwidthRule', async ({ user, params, body }) => {
    await bandwidthRules.remove(idOfPath(params.id, rule), body.row_version, user.username);
    return { ok: true };
  });
  register('readPanelSettings', () => settings.read());
  register('changePanelSettings', ({ user, body }) => settings.update(body, user.username));
  const companyName = createCompanyName(settings);
  register('readCompanyName', async () => ({ company_name: await companyName() }));
  register('readRadiusSettings', () => radiusSettings.read());
  register('changeRadiusSettings', ({ user, body }) => radiusSettings.update(body, user.username));
}
