#!/usr/bin/env node
/**
 * Entry point of `proxpanel-cluster`. Some settings must be made before the program is loaded. So this file makes
 * them first, and then loads the program.
 */
import './small-memory.ts';
import './compile-cache.ts';
import './context/name-lookup.ts';
import type { HostPanel } from '@proxpanel/cli/open-panel';

const { runCommandLine } = await import('@proxpanel/cli/program');
// The panel is the larger half of the program, and a command needs it only while the panel is stopped.
const loadPanel = async (): Promise<HostPanel> => (await import('./context/hosted-panel.ts')).runPanelInProcess;
// Open sockets may still keep the process alive, but no work is left.
process.exit(await runCommandLine(loadPanel));
