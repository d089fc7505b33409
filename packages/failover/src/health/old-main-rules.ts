/** Rows of the verdict about a server that another main has left behind. `main-rules.ts` says where they stand in the table. */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { sayCheck, seeDetails } from './briefs.ts';
import type { StandingFacts } from './facts.ts';
import { explainFailedRejoin, sayRejoinFailed } from './failed-rejoin.ts';
import { sayDivergence, sayRepair, totalOf } from './missing-rows.ts';
import { row } from './rule.ts';

export const ROW_OF_DIVERGENCE = row({
  code: 'diverged_here',
  stage: 'rows_differ',
  rank: 'no_spare',
  urgentRank: 'missing_data',
  incident: 'availability',
  ignoresPause: true,
  isRisk: true,
  node: 'self',
  notice: 'diverged',
  level: 'at_risk',
  topic: 'main',
  act: ({ standing }) => (standing.isMainRemoved ? 'leave' : 'compare'),
  when: ({ standing: { divergence, isMainRemoved }, self, main, copies }) => {
    if (divergence === null) return null;
    return {
      self,
      main,
      bytes: divergence.bytes,
      rows_differ: Number(divergence.missing === undefined || totalOf(divergence.missing) > 0),
      missing_rows: divergence.missing === undefined ? null : totalOf(divergence.missing),
      added_rows: divergence.missing?.added ?? 0,
      finding: sayDivergence(divergence.missing, { other: self, main }),
      command: copies[0]?.scriptCommand ?? null,
      waits: inTurn(divergence.waits),
      failure: explainFailedRejoin(copies[0]),
      main_removed: Number(isMainRemoved),
    };
  },
  isUrgent: ({ rows_differ: rowsDiffer, main_removed: mainRemoved }) => rowsDiffer === 1 || mainRemoved === 1,
  since: ({ standing: { divergence } }) => divergence?.at ?? null,
  words: ({
    self,
    main,
    finding,
    missing_rows: count,
    added_rows: added,
    waits,
    failure,
    main_removed: mainRemoved,
  }) => {
    if (mainRemoved === 1) {
      const [what, remedy] = sayOfRemovedMain(self);
      return [what, inTurn(say('It holds writes that the new main does not have. Save them first.'), remedy)];
    }
    if (failure !== null) return [inTurn(sayRejoinFailed(self), count === 0 ? null : finding), failure];
    const kept = say('{other} is read-only, and nothing is thrown away.', { other: self });
    if (count === null) return [finding, inTurn(kept, waits)];
    // If rows are missing, that is why it waits.
    return [finding, inTurn(sayRepair(count, added, { other: self, main }), count === 0 ? waits : null)];
  },
  brief: seeDetails,
});

export const ROW_OF_FENCE = row({
  code: 'fenced',
  rank: 'no_spare',
  urgentRank: 'no_writer',
  incident: 'availability',
  node: 'self',
  notice: 'fenced',
  level: 'at_risk',
  topic: 'main',
  act: ({ standing: { fenceFault, isMainRemoved, isMainUnknown }, mainTakesWrites }) => {
    if (isMainUnknown === true && fenceFault === null) return 'leave';
    if (fenceFault !== null || mainTakesWrites === true) return null;
    return isMainRemoved ? 'leave' : 'promote';
  },
  when: ({ standing, self, main, mainTakesWrites, operation }) => {
    if (standing.fence?.kind !== 'superseded' && standing.isMainUnknown !== true) return null;
    // In going back, main is shut on purpose. An admin who promoted this server would cut its list short.
    if (operation?.kind === 'switchover' && operation.state === 'running' && standing.fenceFault === null) return null;
    const takesWrites = mainTakesWrites === null ? null : Number(mainTakesWrites);
    return {
      self,
      main,
      main_takes_writes: takesWrites,
      main_removed: Number(standing.isMainRemoved),
      main_unknown: Number(standing.isMainUnknown === true),
      ...fenceFaultOf(standing),
    };
  },
  // If the other server is not known to take writes, perhaps no server is main.
  isUrgent: ({ main_takes_writes: takesWrites, fence_fault: fault }) => takesWrites !== 1 || fault !== null,
  since: ({ standing: { fence } }) => fence?.at ?? null,
  words: (params) => {
    if (params.fence_fault !== null) {
      return [say('{main} has replaced {self} as main, but {self} still takes writes.', params), params.fence_fault];
    }
    if (params.main_removed === 1) return sayOfRemovedMain(params.self);
    if (params.main_unknown === 1)
      return [
        say('{self} cannot follow the new main, which joined while {self} was away.', params),
        sayJoinAgain(params.self),
      ];
    if (params.main_takes_writes === 1) {
      return [
        say('{main} has replaced {self} as main, so {self} is read-only.', params),
        say('It follows {main} by itself, if its history allows.', params),
      ];
    }
    return [
      params.main_takes_writes === 0
        ? say('{self} is read-only, because {main} became main. But {main} takes no writes either.', params)
        : say('{self} is read-only, because {main} became main. But {main} is not heard now.', params),
      say('Perhaps no server is main. Look at {main} first. If it does not take writes soon, promote {self}.', params),
    ];
  },
  brief: (names, condition) =>
    condition.act?.code === 'promote'
      ? { effect: say('Perhaps nobody can save.'), action: sayCheck(names.main) }
      : seeDetails(names, condition),
});

/** This server does not trust a server that it has removed, so no repair is possible (docs/safety.md#leavers). */
function sayOfRemovedMain(self: string): readonly [Sentence, Sentence] {
  return [
    say('{self} cannot follow the new main, because it had removed that server from the cluster.', { self }),
    sayJoinAgain(self),
  ];
}

function sayJoinAgain(self: string): Sentence {
  return say('{self} stays read-only. Leave the cluster here, remove {self} on the new main, and join again.', {
    self,
  });
}

export function fenceFaultOf({ fenceFault }: StandingFacts) {
  return { fence_fault: fenceFault === null ? null : inTurn(fenceFault) };
}
