/** Facts for the tests of the verdict: a healthy pair, seen from either side. Each test changes what it is about. */
import type { ChecklistFacts, CopyFacts, MainLossFacts, OperationFacts, VerdictFacts } from '../health/facts.ts';

export const AT = '2026-11-28T01:12:05Z';

export function copyFacts(changes: Partial<CopyFacts> = {}): CopyFacts {
  return {
    nodeId: 2,
    name: 'Tripoli DC2',
    silentMs: 0,
    takesOverAt: '2026-11-28T01:14:05Z',
    answers: true,
    standing: 'following',
    isRejoining: false,
    streams: true,
    isCatchingUp: false,
    lagSeconds: 0,
    lagBytes: 0,
    version: '2.4.1',
    mainsVersion: '2.4.1',
    joining: null,
    percentCopied: null,
    copyLeftMs: null,
    scriptCommand: null,
    diskFullInMs: null,
    ...changes,
  };
}

/** Main's own facts: it takes writes, and its one secondary follows without lag. */
export function mainFacts(changes: Partial<VerdictFacts> = {}): VerdictFacts {
  return {
    role: 'main',
    self: 'Beirut DC1',
    main: 'Beirut DC1',
    isStarting: false,
    databaseState: 'writable',
    mainsDatabase: 'writable',
    mainTakesWrites: true,
    decision: 'Main takes writes.',
    standing: {
      divergence: null,
      fence: null,
      unproved: null,
      promotedOutside: false,
      isMainRemoved: false,
      fenceFault: null,
    },
    operation: null,
    checklist: null,
    rehearsal: null,
    loss: null,
    copies: [copyFacts()],
    takeOver: { blockers: [], afterMs: 150_000, isOn: true, hold: null, isFlapping: false },
    arbiter: null,
    durability: 'async',
    redis: { isDown: false, alert: null },
    restart: null,
    ended: null,
    lateAfterMs: 60_000,
    offlineAfterMs: 120_000,
    ...changes,
  };
}

/** The same pair as its secondary sees it. */
export function secondaryFacts(changes: Partial<VerdictFacts> = {}): VerdictFacts {
  const own = { role: 'secondary', self: 'Tripoli DC2', databaseState: 'recovery', mainsDatabase: null } as const;
  return mainFacts({ ...own, decision: 'Main is heard; this server follows it.', ...changes });
}

export function lossFacts(changes: Partial<MainLossFacts> = {}): MainLossFacts {
  const forecast = `This server has everything that main had written up to ${AT}. Main was last heard at ${AT}.`;
  return { silentMs: 41_000, heardAt: AT, takesOverAt: null, blockers: [], forecast, ...changes };
}

export function operationFacts(changes: Partial<OperationFacts> = {}): OperationFacts {
  return {
    kind: 'switchover',
    state: 'running',
    granted: false,
    candidate: 'Tripoli DC2',
    startedAt: AT,
    waitedMs: null,
    endedAgoMs: null,
    outcome: null,
    ...changes,
  };
}

/** Tripoli DC2 took over from Beirut DC1 two minutes after that had fallen silent. */
export function checklistFacts(changes: Partial<ChecklistFacts> = {}): ChecklistFacts {
  return {
    promotionId: '1c9d7f10-0b1a-4e2f-9f3a-5d6e7f809101',
    to: 'Tripoli DC2',
    from: 'Beirut DC1',
    at: AT,
    withoutWritesMs: 122_000,
    left: 5,
    total: 9,
    awaitedNodeId: null,
    ...changes,
  };
}
