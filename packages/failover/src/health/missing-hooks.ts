import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

/** Says which server lacks a hook that another one has. Compares only names, because a hook may name its own server. */
export function sayMissingHooks(
  servers: readonly { readonly name: string; readonly hooks?: readonly string[] | undefined }[],
): Sentence | null {
  const all = [...new Set(servers.flatMap(({ hooks = [] }) => hooks))];
  const sentences = servers.flatMap(({ name, hooks: own = all }) => {
    const hooks = all.filter((hook) => !own.includes(hook));
    return hooks.length === 0 ? [] : [say('"{name}" lacks {hooks}.', { name, hooks })];
  });
  return sentences.length === 0 ? null : inTurn(...sentences);
}
