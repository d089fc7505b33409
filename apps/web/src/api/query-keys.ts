/** Cache keys for data from the server. */
export const queryKeys = {
  me: ['me'],
  clusterStatus: ['cluster', 'status'],
  operation: (id: string) => ['cluster', 'operation', id],
  /** Prefix of all lists of events, with any filter. */
  allEvents: ['cluster', 'events'],
  events: (filters: object) => ['cluster', 'events', filters],
  /** `lastAt`: the time of the last rehearsal. A new one needs a new list. */
  rehearsals: (lastAt: string) => ['cluster', 'rehearsals', lastAt],
  checklist: (promotionId: string) => ['cluster', 'checklist', promotionId],
  lostRowLists: ['cluster', 'lost_rows'],
  addedRows: (id: string) => ['cluster', 'added_rows', id],
  /** Not below `addedRows`, because no decision repeats these calls. */
  addAll: (id: string) => ['cluster', 'add_all', id],
  figures: ['cluster', 'figures'],
  metrics: (nodeId: number) => ['cluster', 'metrics', nodeId],
  script: (madeFor: string) => ['cluster', 'script', madeFor],
  /** Prefix of all panel data. It is refreshed as a whole, because one change can affect several lists. */
  panel: ['panel'],
  dashboard: ['panel', 'dashboard'],
  subscriberSessions: (id: number) => ['panel', 'subscriber_sessions', id],
  coaStatus: ['panel', 'coa'],
  heardRouters: ['panel', 'heard_routers'],
  /** `username`: whose sessions. null: the own ones. */
  sessions: (username: string | null) => ['panel', 'sessions', username],
  /** Not below `panel`, because no change repeats these calls. */
  massPreview: (dialogId: string, choices: unknown) => ['mass_change', 'preview', dialogId, choices],
  massProgress: ['mass_change', 'progress'],
  uploads: ['uploads'],
} as const;
