import { expect, test } from 'vitest';
import { envFileWarnings } from './env-file-warnings.ts';

test.each([
  ['auto_failover=off', 'write AUTO_FAILOVER=value'],
  ['AUTO_FAILOVER: off', 'write AUTO_FAILOVER=value'],
  ['export auto-failover=off', 'write AUTO_FAILOVER=value'],
  ['AUTO_FAILOVR=off', 'the panel has no such variable'],
  ['rest of a password', 'write NAME=value'],
])('%s is named by its line, and the lines around it are not', (line, cause) => {
  const text = `# note\r\n\r\nADMIN_PASSWORD='two\r\nlines'\r\n${line}\r\n; note\r\nexport TZ=UTC # zone\r\nPORT=`;
  expect(envFileWarnings('panel.env', text)).toBe(`Warning: line 5 of panel.env has no effect: ${cause}.\n`);
});
