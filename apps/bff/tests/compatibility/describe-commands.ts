/** Lists the commands of one version, with their arguments and flags. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Argument, Command, Option } from 'commander';
import { importFrom } from './releases.ts';

const SHELL_COMMANDS = ['packaging/debian/proxpanel-setup.sh', 'packaging/debian/update.sh'];

export async function describeCommands(tree: string): Promise<string[]> {
  const shellFlags = SHELL_COMMANDS.filter((path) => existsSync(join(tree, path))).flatMap((path) => {
    const cases = readFileSync(join(tree, path), 'utf8').match(/(?<=^ +)--[a-z |-]+(?=\))/gm) ?? [];
    return cases.flatMap((flags) => flags.split(' | ')).map((flag) => `${path} ${flag}`);
  });
  return [...describeCommand(await loadProgram(tree), []), ...shellFlags];
}

async function loadProgram(tree: string): Promise<Command> {
  const path = 'packages/cli/src/program.ts';
  if (existsSync(join(tree, path))) return (await importFrom<{ program: Command }>(tree, path)).program;
  // An older release runs its program as soon as it is loaded. So the loading is aborted where the program would begin.
  const commander = createRequire(join(tree, 'apps/bff/package.json'))('commander') as { Command: typeof Command };
  const { prototype } = commander.Command;
  const original: unknown = Reflect.get(prototype, 'parseAsync');
  prototype.parseAsync = function (this: Command): never {
    throw new Error('The program is loaded.', { cause: this });
  };
  const outcome = await importFrom(tree, 'apps/bff/src/cli/program.ts').catch((error: unknown) => error);
  Reflect.set(prototype, 'parseAsync', original);
  if (outcome instanceof Error && outcome.cause instanceof commander.Command) return outcome.cause;
  throw new Error(`The command line of ${tree} cannot be loaded.`, { cause: outcome });
}

function describeCommand(command: Command, parents: readonly string[]): string[] {
  const words = [...parents, command.name()];
  const { options, registeredArguments: positionals } = command;
  const needed = [
    ...positionals.filter(({ required }) => required).map(() => 'ARGUMENT'),
    ...options.filter(({ mandatory }) => mandatory).map(({ long }) => long),
  ];
  const own = [
    `needs only [${needed.join(' ')}]`,
    ...positionals.flatMap((argument, index) => describeValue(`argument ${String(index + 1)}`, argument)),
    ...options.flatMap((option) =>
      [option.short, option.long].flatMap((flag) =>
        flag === undefined ? [] : describeValue(option.required ? `${flag} VALUE` : flag, option),
      ),
    ),
  ];
  return [
    ...own.map((fact) => `${words.join(' ')} ${fact}`),
    ...command.commands.flatMap((child) => describeCommand(child, words)),
  ];
}

function describeValue(name: string, value: Argument | Option): string[] {
  const choices = value.argChoices?.map((choice) => `${name} may be ${choice}`) ?? [name];
  return value.defaultValue === undefined ? choices : [...choices, `${name} defaults to ${String(value.defaultValue)}`];
}
