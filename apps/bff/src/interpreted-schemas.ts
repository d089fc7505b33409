/**
 * Tells zod to interpret its schemas. Otherwise it generates and compiles code for each one at its first use, which pays only
 * after hundreds of uses. A switchover uses many for the first time while nobody can write.
 *
 * Import this before any schema is made. `z.config()` would load zod before the compile cache is on.
 */
Object.assign(globalThis, { __zod_globalConfig: { jitless: true } });
