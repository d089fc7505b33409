/** Endpoints for the rows that only an old main had (docs/failover.md#rows-of-the-old-main). */
import type { Endpoint } from '../endpoint.ts';
import * as lostRows from '../../cluster/lost-rows.ts';
import * as decisions from '../../cluster/row-decisions.ts';
import { emptyBodySchema, okReplySchema } from '../../primitives.ts';
import { bomSchema } from '../paging.ts';

const people = { access: 'admin', runsOn: 'any' } as const;
const onMain = { access: 'admin', runsOn: 'main' } as const;

export const lostRowEndpoints = {
  lostRowLists: {
    ...people,
    method: 'GET',
    path: '/api/cluster/lost-rows',
    summary: 'Rows that only an old main had: how many in each table',
    reply: lostRows.lostRowListsReplySchema,
  },
  compareSides: {
    ...people,
    method: 'POST',
    path: '/api/cluster/lost-rows/comparison',
    summary: 'List the rows that only main has, or after a split those of both servers',
    body: emptyBodySchema,
    reply: okReplySchema,
  },
  lostRows: {
    ...people,
    method: 'GET',
    path: '/api/cluster/lost-rows/:id/rows',
    summary: 'These rows, newest first',
    query: lostRows.lostRowsQuerySchema,
    reply: lostRows.lostRowsReplySchema,
  },
  addLostRow: {
    ...onMain,
    method: 'POST',
    path: '/api/cluster/lost-rows/:id/added',
    summary: 'Add one of these rows to main. A second call changes nothing',
    body: lostRows.addLostRowBodySchema,
    reply: lostRows.addLostRowReplySchema,
    copyWait: 'full',
  },
  rowConflicts: {
    ...onMain,
    method: 'GET',
    path: '/api/cluster/lost-rows/:id/conflicts',
    summary: 'What both servers have changed in one of these rows, and the ways in which main can take it',
    query: decisions.rowConflictsQuerySchema,
    reply: decisions.rowConflictsReplySchema,
  },
  addAllRows: {
    ...onMain,
    method: 'POST',
    path: '/api/cluster/lost-rows/:id/add-all',
    summary: 'Add all new business rows to main, or preview that. No row is added twice',
    body: lostRows.addAllRowsBodySchema,
    reply: lostRows.addAllRowsReplySchema,
    copyWait: 'full',
  },
  answerDuplicates: {
    ...onMain,
    method: 'POST',
    path: '/api/cluster/lost-rows/:id/duplicates',
    summary: 'Give one answer for many rows that main may have already. No row is added twice',
    body: decisions.answerDuplicatesBodySchema,
    reply: lostRows.addAllRowsReplySchema,
    copyWait: 'full',
  },
  addingProgress: {
    ...onMain,
    method: 'GET',
    path: '/api/cluster/lost-rows/:id/progress',
    summary: 'How many of these rows are settled',
    reply: decisions.addingProgressReplySchema,
  },
  openRows: {
    ...onMain,
    method: 'GET',
    path: '/api/cluster/lost-rows/:id/open',
    summary: 'Which of these rows main still lacks, by table, with their names and sums',
    reply: decisions.openRowsReplySchema,
  },
  giveUpRows: {
    ...onMain,
    method: 'POST',
    path: '/api/cluster/lost-rows/:id/given-up',
    summary: 'Do without one of these rows, or all that main still lacks. They stay in the list',
    body: lostRows.giveUpRowsBodySchema,
    reply: lostRows.giveUpRowsReplySchema,
    copyWait: 'full',
  },
  rejoinMember: {
    ...onMain,
    method: 'POST',
    path: '/api/cluster/lost-rows/:id/rejoin',
    summary: 'Rejoin the diverged server whose rows are in this list',
    body: emptyBodySchema,
    reply: lostRows.rejoinMemberReplySchema,
  },
  addedRows: {
    ...onMain,
    method: 'GET',
    path: '/api/cluster/lost-rows/:id/added',
    summary: 'Which of these rows were added to main, and which were given up',
    reply: lostRows.addedRowsReplySchema,
  },
  lostRowsAsCsv: {
    ...people,
    method: 'GET',
    path: '/api/cluster/lost-rows/:id/rows.csv',
    summary: 'These rows as CSV',
    query: lostRows.someLostRowsQuerySchema.extend({ bom: bomSchema }),
    replyType: 'text/csv',
  },
  lostRowsAsSql: {
    ...people,
    method: 'GET',
    path: '/api/cluster/lost-rows/:id/rows.sql',
    summary: 'SQL that brings these rows to main, for a person who checks it first',
    query: lostRows.someLostRowsQuerySchema,
    replyType: 'application/sql',
  },
} as const satisfies Record<string, Endpoint>;
