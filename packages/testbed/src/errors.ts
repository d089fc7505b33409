/** Codes of all expected errors of the testbed. Any other error is a bug in the testbed. */
export type TestbedErrorCode =
  | 'COMMAND_FAILED'
  | 'COMMAND_TIMED_OUT'
  | 'DEADLINE'
  | 'DEFECT'
  | 'MISSING_PROGRAM'
  | 'NEEDS_ROOT'
  | 'NEEDS_HOSTS_MODE'
  | 'NO_FREE_PORT'
  | 'NO_FREE_SUBNET'
  | 'PROCESS_DIED'
  | 'NOT_CLEAN'
  | 'BAD_REPLY'
  | 'MISUSE';

/** An expected error of the testbed: one sentence for people, and a code from a closed list for programs. */
export class TestbedError extends Error {
  override readonly name = 'TestbedError';
  readonly code: TestbedErrorCode;

  constructor(code: TestbedErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Says whether `error` is a system error of Node.js with one of these codes (`ENOENT`, `ESRCH`, …). */
export function isSystemError(error: unknown, ...codes: string[]): boolean {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' && codes.includes(error.code);
}
