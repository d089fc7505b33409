import { recordFileTime } from './file-times.ts';

/** Records the time of each file. `beforeAll` and `afterAll` run between a test's start and end, but are not in its `duration`. */
// eslint-disable-next-line proxpanel/no-restricted-syntax -- the runner loads the default export
export default class FileTimesReporter {
  onTestEnd(test: { location: { file: string } }, result: { startTime: Date }): void {
    recordFileTime(test.location.file, Date.now() - result.startTime.getTime());
  }
}
