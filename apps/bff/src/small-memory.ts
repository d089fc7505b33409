/**
 * Keeps V8's memory small, because a panel shares its server with PostgreSQL. Import this file before all others.
 *
 * - Memory for new objects: while many objects are made, V8 doubles it again and again, up to 64 MB, and never gives it back.
 *   Here it keeps its first size.
 * - Memory for older objects: V8 lets it grow to a multiple of what is in use before it looks for garbage. Here it grows by
 *   half.
 *
 * Both cost processor time only while very many pages poll.
 */
import { setFlagsFromString } from 'node:v8';

// After a flag has changed, V8 refuses Node's precompiled modules, and compiles them again. The program needs these anyway.
for (const name of ['child_process', 'crypto', 'dns', 'fs/promises', 'https', 'worker_threads', 'zlib'])
  process.getBuiltinModule(name);

setFlagsFromString('--semi-space-growth-factor=1');
setFlagsFromString('--heap-growing-percent=50');
