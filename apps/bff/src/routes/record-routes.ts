/** Routes for transactions, invoices, bandwidth rules, settings, the audit log and the dashboard (docs/api.md). */
import type { Register } from '../http/endpoints/call.ts';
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
  register('listAudit', ({ query }) => records.listAudit(query));
  register('listAuditActors', async () => ({ actors: await records.listAuditActors() }));
  register('listTransactions', ({ query }) => records.listTransactions(query));
  register('createTransaction', ({ user, body }) => records.insertTransaction(body, user.username));
  register('listInvoices', ({ query }) => records.listInvoices(query));
  register('invoiceTotals', ({ query }) => records.totalInvoices(query));
  register('exportInvoices', async ({ query }) =>
    csvReply(exportInvoices(deps, query), { name: 'invoices', atMs: deps.nowMs(), bom: query.bom }),
  );
  register('createInvoice', async ({ user, body }) => {
    const dueAt = body.due_at === null ? null : await resolveTime(deps.calendar, body.due_at);
    return records.insertInvoice({ ...body, due_at: dueAt }, user.username);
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
