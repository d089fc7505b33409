#!/usr/bin/env node
/**
 * Entry point of `proxpanel-cluster`. Some settings must be made before the program is loaded. So this file makes
 * them first, and then loads the program.
 */
import '../small-memory.ts';
import '../compile-cache.ts';

await import('./program.ts');
