/** Finds the variables that one version reads, which values it accepts for each, and what it makes of them. */
import { importFrom } from './releases.ts';

type Variables = Readonly<Record<string, string | undefined>>;

/** The required variables, those that only count together, and those whose default depends on the machine or the build. */
const BASE: Variables = {
  DATABASE_URL: 'postgres://postgres@localhost/proxpanel',
  REDIS_URL: 'redis://localhost',
  TLS_CERT_PATH: '/cert',
  TLS_KEY_PATH: '/key',
  ARBITER_URL: 'http://localhost:2379',
  ARBITER_USERNAME: 'user',
  ARBITER_PASSWORD: 'password',
  NODE_ADDRESS: '192.0.2.1',
  PANEL_VERSION: '0.0.0',
  WEB_DIST: '/web',
};

/** Each variable is tried with each of these. Only add to them: the recorded releases name them. */
const VALUES: readonly string[] = [
  '0 1 200 3000 65535 3600000 999999999999999 none NONE no_limit',
  'true FALSE on off yes no sync async always trace debug info warn error fatal silent',
  `/var/data db_1.example.com [2001:db8::1] 192.0.2.0/24,::1 pg_ctlcluster:15/main ${'Ab'.repeat(32)}`,
  'https://panel.example.com:8443/path/ http://a.example.com,http://b.example.com',
  'postgresql://me:p%40ss@[::1]:5433/db postgres:///db?host=/run/postgresql rediss://:pass@localhost:6380/1',
].flatMap((line) => line.split(' '));

export async function describeEnvironment(tree: string): Promise<string[]> {
  const { readEnvironment, EnvironmentFault } = await importFrom<{
    readEnvironment: (variables: Variables) => object;
    EnvironmentFault: typeof Error;
  }>(
    tree,
    'packages/adapters/src/environment/environment.ts',
    'apps/bff/src/environment/environment.ts',
    'apps/bff/src/environment.ts',
  );
  const names = new Set<string>();
  const get = (target: Variables, name: string): string | undefined => {
    names.add(name);
    return target[name];
  };
  const defaults = flatten(readEnvironment(new Proxy(BASE, { get })));
  const tryValue = (name: string, value: string): string[] => {
    try {
      const effects = flatten(readEnvironment({ ...BASE, [name]: value })).filter((each) => !defaults.includes(each));
      return ['is accepted', ...effects.map((each) => `gives ${each}`)].map((fact) => `${name}=${value} ${fact}`);
    } catch (error) {
      if (error instanceof EnvironmentFault) return [];
      throw error;
    }
  };
  return [
    ...defaults.map((each) => `by default ${each}`),
    ...[...names].flatMap((name) => VALUES.flatMap((value) => tryValue(name, value))),
  ];
}

/** Returns `name: value` for each value in the object, at any depth. */
function flatten(values: object): string[] {
  return Object.entries(values).flatMap(([name, value]: [string, unknown]) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? flatten(value)
      : `${name}: ${JSON.stringify(value).replace(`"${process.cwd()}/`, '"./')}`,
  );
}
