#!/usr/bin/env node
/**
 * Entry point of `proxpanel-cluster`. Some settings must be made before the program is loaded. So this file makes
 * them first, and then loads the program.
 */
import './small-memory.ts';
import './compile-cache.ts';
import './context/name-lookup.ts';

const { runCommandLine } = await import('@proxpanel/cli/program');
const { runPanelInProcess } = await import('./context/hosted-panel.ts');
// Open sockets may still keep the process alive, but no work is left.
process.exit(await runCommandLine(runPanelInProcess));
