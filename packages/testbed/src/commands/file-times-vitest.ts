import type { Reporter, TestModule } from 'vitest/node';
import { recordFileTime } from './file-times.ts';

/** Records the time of each file that ran a test, with its imports and hooks. */
// eslint-disable-next-line proxpanel/no-restricted-syntax -- the runner loads the default export
export default class FileTimesReporter implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    if (module.state() === 'skipped') return;
    const { setupDuration, collectDuration, duration } = module.diagnostic();
    recordFileTime(module.moduleId, setupDuration + collectDuration + duration);
  }
}
