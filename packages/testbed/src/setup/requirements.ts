/** The programs that the commands need beside Node, and where each can be had. */
import { existsSync } from 'node:fs';
import { DEBIAN_VERSION } from '../debian-cluster.ts';
import {
  condaPostgresPrefix,
  condaPrefix,
  findChromium,
  findPostgres,
  findPrograms,
  findRedis,
  MIN_REDIS_VERSION,
  POSTGRES_VERSIONS,
} from './find-programs.ts';

export interface Requirement {
  /** What messages call it. */
  name: string;
  isInstalled: () => boolean;
  /** Debian packages. Any one of them is enough. */
  apt: readonly string[];
  /** Missing: conda-forge does not have it, or the tests need Debian's own files. */
  conda?: { spec: string; prefix: string };
}

function program(name: string, apt = name, spec?: string): Requirement {
  const conda = spec === undefined ? {} : { conda: { spec, prefix: condaPrefix } };
  return { name, isInstalled: () => findPrograms([name]).length > 0, apt: [apt], ...conda };
}

function files(apt: string, ...anyOf: string[]): Requirement {
  return { name: apt, isInstalled: () => anyOf.some(existsSync), apt: [apt] };
}

/** A PostgreSQL with any of these major versions. */
export function postgres(versions: readonly string[]): Requirement {
  const [first = ''] = versions;
  return {
    name: `PostgreSQL ${versions.join('/')}`,
    isInstalled: () => findPostgres(versions) !== undefined,
    apt: versions.map((version) => `postgresql-${version}`),
    conda: { spec: `postgresql=${first}`, prefix: condaPostgresPrefix(first) },
  };
}

/** With POSTGRES_VERSION=17, the tests and the demo run with this version and no other. */
export const wantedPostgresVersions: readonly string[] = process.env['POSTGRES_VERSION']
  ? [process.env['POSTGRES_VERSION']]
  : POSTGRES_VERSIONS;

const redis: Requirement = {
  name: `Redis or Valkey ${MIN_REDIS_VERSION}+`,
  isInstalled: () => findRedis() !== undefined,
  apt: ['redis-server', 'valkey-server'],
  conda: { spec: 'redis-server', prefix: condaPrefix },
};

const chromium: Requirement = {
  name: 'Chromium',
  isInstalled: () => findChromium() !== undefined,
  apt: ['chromium-headless-shell'],
};

const curl = program('curl', 'curl', 'curl');

/** In groups, as the commands need them. */
export const requirements = {
  servers: [postgres(wantedPostgresVersions), redis, curl],
  age: [program('age', 'age', 'age')],
  newestPostgres: [postgres(POSTGRES_VERSIONS.slice(-1))],
  debianPostgres: [files(`postgresql-${DEBIAN_VERSION}`, `/usr/lib/postgresql/${DEBIAN_VERSION}/bin/postgres`)],
  etcd: [program('etcd', 'etcd-server', 'etcd')],
  shellcheck: [program('shellcheck', 'shellcheck', 'shellcheck')],
  openssl: [program('openssl', 'openssl', 'openssl')],
  browser: [chromium, files('fonts-liberation', '/usr/share/fonts')],
  namespaces: [program('ip', 'iproute2'), program('nft', 'nftables')],
  dns: [program('named', 'bind9'), program('nsupdate', 'bind9-dnsutils')],
  mounts: [program('mkfs.ext4', 'e2fsprogs')],
  radius: [
    program('freeradius'),
    files('freeradius-postgresql', '/usr/lib/freeradius/rlm_sql_postgresql.so'),
    program('radclient', 'freeradius-utils'),
  ],
  accessServer: [program('ocserv'), program('openconnect')],
  proxies: [program('haproxy'), program('nginx'), program('keepalived'), program('pgbouncer')],
  prometheus: [program('prometheus'), { ...program('promtool'), apt: ['promtool', 'prometheus'] }],
  docker: [program('dockerd', 'docker.io'), program('docker', 'docker.io')],
  compiler: [program('gcc'), files('libc6-dev', '/usr/include/locale.h')],
  strip: [program('strip', 'binutils')],
  machines: [
    program('apt-ftparchive', 'apt-utils'),
    program('gpg', 'gnupg'),
    program('debootstrap'),
    program('systemd-nspawn', 'systemd-container'),
    program('lxcfs'),
    program('patchelf'),
    program('docker-compose'),
    program('radclient', 'freeradius-utils'),
    program('tcpdump'),
    program('kill', 'procps'),
    program('openssl'),
    program('age'),
    curl,
  ],
} satisfies Record<string, readonly Requirement[]>;

export type RequirementGroup = keyof typeof requirements;
