import { expect, test } from 'vitest';
import { SERVER_UPKEEP, type ServerFacts } from './reconcile-tasks.ts';

const member = { isAlone: false, needsRepair: false, lacksJoinScript: false };

const CASES: readonly [facts: ServerFacts, rules: readonly number[]][] = [
  [{ ...member, role: 'main', state: 'down' }, [68, 74, 75]],
  [{ ...member, role: 'main', state: 'starting' }, [68, 74, 75]],
  [{ ...member, role: 'main', state: 'recovery' }, [84, 67, 68, 74, 75]],
  [{ ...member, role: 'main', state: 'writable' }, [84, 67, 68, 69, 70, 71, 82, 73, 74, 75, 85]],
  [{ ...member, role: 'main', state: 'writable', isAlone: true }, [84, 67, 68, 69, 70, 71, 72, 73, 74, 75, 85]],
  [{ ...member, role: 'secondary', state: 'down' }, [68, 76]],
  [{ ...member, role: 'secondary', state: 'starting' }, [68, 76]],
  [{ ...member, role: 'secondary', state: 'writable' }, [84, 68, 76]],
  [{ ...member, role: 'secondary', state: 'recovery' }, [84, 67, 68, 76, 77, 79, 80, 83]],
  [{ ...member, role: 'secondary', state: 'recovery', needsRepair: true }, [84, 67, 68, 76, 77, 78, 83]],
  [{ ...member, role: 'secondary', state: 'writable', lacksJoinScript: true }, [84, 68, 76, 87]],
  [{ ...member, role: 'disbanded', state: 'writable', lacksJoinScript: true }, [84, 81]],
  [{ ...member, role: 'disbanded', state: 'recovery' }, [84, 81]],
];

test.each(CASES)('%o does %o', (facts, rules) => {
  expect(SERVER_UPKEEP.filter((row) => row.when(facts)).map(({ rule }) => rule)).toEqual(rules);
});
