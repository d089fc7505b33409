import { conditionCodeSchema } from '@proxpanel/contracts/health/conditions';
import { CONDITION_CODES } from '@proxpanel/failover/health/conditions';
import { expect, test } from 'vitest';

test('each code of the API has exactly one rule', () => {
  expect(CONDITION_CODES.toSorted()).toEqual(conditionCodeSchema.options.toSorted());
});
