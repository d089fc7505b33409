/** Endpoints for money, bandwidth rules, settings, the audit log and uploads. */
import type { Endpoint } from '../endpoint.ts';
import { okReplySchema } from '../../primitives.ts';
import { changeRadiusSettingsBodySchema, radiusSettingsReplySchema } from '../../radius/settings.ts';
import * as audit from '../../panel/audit-search.ts';
import * as invoices from '../../panel/invoice-search.ts';
import * as records from '../../panel/records.ts';
import * as subscribers from '../../panel/subscribers.ts';
import * as uploads from '../../panel/uploads.ts';

const admins = { access: 'admin', runsOn: 'any' } as const;
const viewers = { access: 'viewer', runsOn: 'any' } as const;
const rowVersionBody = subscribers.rowVersionBodySchema;

export const recordEndpoints = {
  listAudit: {
    ...viewers,
    method: 'GET',
    path: '/api/audit-log',
    summary: 'Who did what, newest first',
    query: audit.listAuditQuerySchema,
    reply: records.auditPageReplySchema,
  },
  listAuditActors: {
    ...viewers,
    method: 'GET',
    path: '/api/audit-log/actors',
    summary: 'The people and programs that the audit log names',
    reply: audit.auditActorsReplySchema,
  },
  listTransactions: {
    ...viewers,
    method: 'GET',
    path: '/api/reseller-transactions',
    summary: "Resellers' money, newest first",
    query: records.pageQuerySchema,
    reply: records.transactionPageReplySchema,
  },
  createTransaction: {
    ...admins,
    method: 'POST',
    path: '/api/reseller-transactions',
    summary: 'Record a payment or a charge',
    body: records.createTransactionBodySchema,
    reply: records.transactionSchema,
    successStatus: 201,
  },
  listInvoices: {
    ...viewers,
    method: 'GET',
    path: '/api/invoices',
    summary: 'Invoices, newest first',
    query: invoices.listInvoicesQuerySchema,
    reply: records.invoicePageReplySchema,
  },
  invoiceTotals: {
    ...viewers,
    method: 'GET',
    path: '/api/invoice-totals',
    summary: 'The count and the sum of the matching invoices, by status',
    query: invoices.invoiceFiltersSchema,
    reply: invoices.invoiceTotalsSchema,
  },
  exportInvoices: {
    ...viewers,
    method: 'GET',
    path: '/api/invoices.csv',
    summary: 'The matching invoices as CSV',
    query: invoices.exportInvoicesQuerySchema,
    replyType: 'text/csv',
  },
  createInvoice: {
    ...admins,
    method: 'POST',
    path: '/api/invoices',
    summary: 'Make an invoice',
    body: records.createInvoiceBodySchema,
    reply: records.invoiceSchema,
    successStatus: 201,
  },
  readInvoice: {
    ...viewers,
    method: 'GET',
    path: '/api/invoices/:id',
    summary: 'One invoice',
    reply: records.invoiceSchema,
  },
  changeInvoice: {
    ...admins,
    method: 'PATCH',
    path: '/api/invoices/:id',
    summary: 'Paid, cancelled, or open again',
    body: records.changeInvoiceBodySchema,
    reply: records.invoiceSchema,
  },
  listBandwidthRules: {
    ...viewers,
    method: 'GET',
    path: '/api/bandwidth-rules',
    summary: 'Speeds by the time of the day',
    reply: records.bandwidthRuleListReplySchema,
  },
  createBandwidthRule: {
    ...admins,
    method: 'POST',
    path: '/api/bandwidth-rules',
    summary: 'Add a bandwidth rule',
    body: records.createBandwidthRuleBodySchema,
    reply: records.bandwidthRuleSchema,
    successStatus: 201,
  },
  changeBandwidthRule: {
    ...admins,
    method: 'PATCH',
    path: '/api/bandwidth-rules/:id',
    summary: 'Change a bandwidth rule',
    body: records.changeBandwidthRuleBodySchema,
    reply: records.bandwidthRuleSchema,
  },
  removeBandwidthRule: {
    ...admins,
    method: 'DELETE',
    path: '/api/bandwidth-rules/:id',
    summary: 'Remove a bandwidth rule',
    body: rowVersionBody,
    reply: okReplySchema,
  },
  readPanelSettings: {
    access: 'user',
    runsOn: 'any',
    method: 'GET',
    path: '/api/settings',
    summary: "The panel's own settings",
    reply: records.panelSettingsReplySchema,
  },
  changePanelSettings: {
    ...admins,
    method: 'PATCH',
    path: '/api/settings',
    summary: "Change the panel's own settings",
    body: records.changePanelSettingsBodySchema,
    reply: records.panelSettingsReplySchema,
  },
  readRadiusSettings: {
    ...viewers,
    method: 'GET',
    path: '/api/settings/radius',
    summary: 'The business time zone, the interim interval, and who may log in to routers',
    reply: radiusSettingsReplySchema,
  },
  changeRadiusSettings: {
    ...admins,
    method: 'PATCH',
    path: '/api/settings/radius',
    summary: 'Change the settings of RADIUS',
    body: changeRadiusSettingsBodySchema,
    reply: radiusSettingsReplySchema,
  },
  readCompanyName: {
    access: 'everyone',
    runsOn: 'any',
    method: 'GET',
    path: '/api/company-name',
    summary: "The company's name: the sign-in page shows it",
    reply: records.companyNameReplySchema,
  },
  listUploads: {
    access: 'everyone',
    runsOn: 'any',
    method: 'GET',
    path: '/api/uploads',
    summary: 'Which images there are: the sign-in page shows them',
    reply: uploads.uploadListReplySchema,
  },
  readUpload: {
    access: 'everyone',
    runsOn: 'any',
    method: 'GET',
    path: '/api/uploads/:kind',
    summary: 'One image',
    query: uploads.readUploadQuerySchema,
    replyType: 'image/*',
  },
  putUpload: {
    ...admins,
    method: 'PUT',
    path: '/api/uploads/:kind',
    summary: 'Upload an image',
    bytes: { types: uploads.IMAGE_TYPES, limitBytes: uploads.UPLOAD_LIMIT_BYTES },
    reply: uploads.uploadSchema,
  },
  removeUpload: {
    ...admins,
    method: 'DELETE',
    path: '/api/uploads/:kind',
    summary: 'Remove an image',
    reply: okReplySchema,
  },
} as const satisfies Record<string, Endpoint>;
