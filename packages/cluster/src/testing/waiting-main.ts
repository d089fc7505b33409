/** A main that waits for an admin's word "I am the only main", on ports in memory. */
import type { Membership } from '../ports/node-file.ts';
import { claimMain } from '../promotion/claim-main.ts';
import { aServerInMemory, type Member, type OtherAnswers } from './server-in-memory.ts';

const NAME = 'DC1 Primary';

/** Creates main, node 1, after a restart of its machine: it is read-only. Node 3 is away, and node 2 has these answers. */
export async function aWaitingMain(
  answers: Member['answers'] = {},
  { changes = {}, other = {} }: { changes?: Partial<Membership>; other?: OtherAnswers } = {},
) {
  const main = await aServerInMemory(changes, other);
  await main.restart('machine');
  Object.assign(main.members.get(2)?.answers ?? {}, answers);
  const claim = (reason?: string, confirm = NAME) => claimMain(main.context, { confirm, reason }, 'rania');
  return { ...main, context: main.context, claim, [Symbol.asyncDispose]: () => main[Symbol.asyncDispose]() };
}
