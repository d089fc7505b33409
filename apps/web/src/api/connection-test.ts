/** The connection test of a server that wants to join a main. Its results arrive one by one. */
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import {
  connectionCheckNames,
  type ConnectionCheck,
  type ConnectionCheckName,
  type TestConnectionReply,
} from '@proxpanel/contracts/cluster/membership';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { callLines } from './client.ts';

/** Time limit for the whole test. The server itself waits at most 5 s for each answer of main. */
const TEST_LIMIT_MS = 60_000;

export type TestTarget = Omit<BodyInputOf<'connectionChecks'>, 'only'>;

export interface ConnectionTest {
  readonly target: TestTarget | null;
  readonly checks: readonly ConnectionCheck[];
  readonly main: TestConnectionReply['main'];
  readonly isRunning: boolean;
  readonly error: Error | null;
  readonly run: (target: TestTarget) => void;
  /** Runs one check again. The results of the others stay. */
  readonly runAgain: (only: ConnectionCheckName) => void;
  /** Ends the test, also on the server. */
  readonly stop: () => void;
}

/** Runs the connection test. The test stops when the component is removed from the page. */
export function useConnectionTest(): ConnectionTest {
  const [target, setTarget] = useState<TestTarget | null>(null);
  const [checks, setChecks] = useState<readonly ConnectionCheck[]>([]);
  const [main, setMain] = useState<TestConnectionReply['main']>(null);
  const running = useRef<AbortController | null>(null);
  const test = useMutation({
    mutationFn: async ({ body, signal }: { body: BodyInputOf<'connectionChecks'>; signal: AbortSignal }) => {
      const take = (reply: TestConnectionReply): void => {
        if (signal.aborted) return;
        setChecks((before) => [...before.filter((one) => !reply.checks.some(isSameAs(one))), ...reply.checks]);
        setMain((before) => reply.main ?? before);
      };
      try {
        await callLines('connectionChecks', { body, signal, timeout_ms: TEST_LIMIT_MS }, take);
      } catch (error) {
        // If the test was stopped, nobody needs its error.
        if (!signal.aborted) throw error;
      }
    },
  });
  useEffect(
    () => () => {
      running.current?.abort();
    },
    [],
  );
  const start = (body: BodyInputOf<'connectionChecks'>, kept: readonly ConnectionCheck[]): void => {
    running.current?.abort();
    const aborter = new AbortController();
    running.current = aborter;
    setChecks(kept);
    test.mutate({ body, signal: aborter.signal });
  };
  return {
    target,
    checks,
    main,
    isRunning: test.isPending,
    error: test.error,
    run: (next) => {
      setTarget(next);
      setMain(null);
      start(next, []);
    },
    runAgain: (only) => {
      if (target === null) return;
      // The server skipped some checks, because an earlier check failed. So run all checks again.
      if (checks.length < connectionCheckNames.length) start(target, []);
      else
        start(
          { ...target, only },
          checks.filter((check) => check.name !== only),
        );
    },
    stop: () => {
      running.current?.abort();
    },
  };
}

function isSameAs({ name }: ConnectionCheck) {
  return (other: ConnectionCheck): boolean => other.name === name;
}
