import { readFile } from 'node:fs/promises';
import { isSystemError } from '../errors.ts';

/** Result of one run of Vitest or Playwright. */
export interface TestCounts {
  passed: number;
  failed: number;
  /**
   * Names of failed and skipped tests, each with the first line of its error: CI may keep only the end of the output. A skipped
   * test counts as failed, because otherwise nobody would notice it.
   */
  complaints: string[];
}

/** Which tests a step runs: those with the tag `long`, or the others. */
export type TagFilter = 'long' | '!long';

interface VitestReport {
  testResults: {
    name: string;
    status: string;
    message?: string;
    assertionResults: { fullName: string; status: string; tags?: string[]; failureMessages?: string[] | null }[];
  }[];
}

interface PlaywrightSuite {
  title: string;
  suites?: PlaywrightSuite[];
  specs?: { title: string; tests: PlaywrightTest[] }[];
}

interface PlaywrightTest {
  status: 'expected' | 'unexpected' | 'flaky' | 'skipped';
  results?: { error?: { message?: string } }[];
}

interface PlaywrightReport {
  suites: PlaywrightSuite[];
  errors: { message?: string }[];
}

/**
 * Reads Vitest's JSON report. Returns undefined if the run ended before it wrote one. Vitest reports the tests that `tagFilter` left
 * to another step as skipped; they do not count.
 */
export async function readVitestReport(path: string, tagFilter?: TagFilter): Promise<TestCounts | undefined> {
  const report = (await readJson(path)) as VitestReport | undefined;
  if (!report) return undefined;
  const counts: TestCounts = { passed: 0, failed: 0, complaints: [] };
  for (const file of report.testResults) {
    for (const { status, fullName, tags = [], failureMessages } of file.assertionResults) {
      const isOfOtherStep = tagFilter === (tags.includes('long') ? '!long' : 'long');
      if (isOfOtherStep && status === 'skipped') continue;
      count(counts, status === 'passed', status, withError(fullName, failureMessages?.[0]));
    }
    // A file can fail without a failed test, for example if it cannot be loaded.
    const hasFailedTest = file.assertionResults.some(({ status }) => status === 'failed');
    if (file.status === 'failed' && !hasFailedTest)
      count(counts, false, 'failed', `${file.name}: ${file.message ?? ''}`);
  }
  return counts;
}

/** Reads Playwright's JSON report. Returns undefined if there is none. A flaky test counts as failed. */
export async function readPlaywrightReport(path: string): Promise<TestCounts | undefined> {
  const report = (await readJson(path)) as PlaywrightReport | undefined;
  if (!report) return undefined;
  const counts: TestCounts = { passed: 0, failed: 0, complaints: [] };
  const visit = (suite: PlaywrightSuite, path: string) => {
    for (const spec of suite.specs ?? []) {
      for (const { status, results } of spec.tests) {
        count(counts, status === 'expected', status, withError(`${path}${spec.title}`, results?.[0]?.error?.message));
      }
    }
    for (const inner of suite.suites ?? []) visit(inner, `${path}${inner.title} › `);
  };
  for (const suite of report.suites) visit(suite, `${suite.title} › `);
  for (const { message } of report.errors) count(counts, false, 'error', message?.split('\n')[0] ?? 'no message');
  return counts;
}

function withError(name: string, error: string | undefined): string {
  return error === undefined ? name : `${name}: ${error.split('\n')[0] ?? ''}`;
}

function count(counts: TestCounts, passed: boolean, status: string, name: string): void {
  if (passed) {
    counts.passed += 1;
    return;
  }
  counts.failed += 1;
  counts.complaints.push(`${status}: ${name}`);
}

async function readJson(path: string): Promise<unknown> {
  try {
    return JSON.parse(await readFile(path, 'utf8'));
  } catch (error) {
    if (isSystemError(error, 'ENOENT')) return undefined;
    throw error;
  }
}
