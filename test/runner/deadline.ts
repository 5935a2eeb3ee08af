// Waits with a deadline, and distinguishes a test that timed out, which a busy machine can explain, from one
// that failed for any other reason.
import assert, { AssertionError } from "node:assert/strict";
import type { ChildProcess } from "node:child_process";
import { inspect, isDeepStrictEqual } from "node:util";
import { systemClock } from "#runtime/clock.ts";

/** A test waited for something that did not happen in time. */
export class DeadlineError extends Error {
  override readonly name = "DeadlineError";
}

/** Long enough for three boxes and their etcds to start at once on a busy machine. */
const defaultDeadlineMs = 90_000;

/**
 * Returns the pause before the next poll: a twentieth of the time waited so far, between 50 and 250 ms. The
 * pause grows because each poll costs the box and the test about 6 ms of CPU.
 */
export const pauseAfter = (waitedMs: number): number => Math.min(250, Math.max(50, waitedMs / 20));

/**
 * Waits until something has happened: until `poll` returns anything but undefined. To wait for a certain
 * value, use `untilEqual`.
 */
export async function until<T>(
  description: string,
  poll: () => Promise<T | undefined> | T | undefined,
  withinMs = defaultDeadlineMs,
): Promise<T> {
  const start = systemClock.monotonic();
  for (let waited = 0; waited < withinMs; waited = systemClock.monotonic() - start) {
    const found = await poll();
    if (found !== undefined) return found;
    await systemClock.sleep(pauseAfter(waited));
  }
  throw new DeadlineError(`waited ${withinMs / 1000} s for ${description}`);
}

/** Reads the value that a test waits for. Returns undefined while there is none yet. */
type Read<T> = () => Promise<T | undefined> | T | undefined;

/**
 * Waits until `read` returns `expected`. If another value still stands at the deadline, the wait fails as an
 * assertion that shows it, so the test gets no second try.
 */
export async function untilEqual<T>(
  description: string,
  read: Read<T>,
  expected: NoInfer<T>,
  withinMs = defaultDeadlineMs,
): Promise<void> {
  const isRight = (value: T): boolean => value === expected || isDeepStrictEqual(value, expected);
  const last = await readUntilRight(description, read, isRight, withinMs);
  if (!isRight(last)) assert.fail(`${description}: read ${inspect(last)}, expected ${inspect(expected)}`);
}

/** Like `untilEqual`, for a text. Returns the text that matched. */
export async function untilMatch(description: string, read: Read<string>, pattern: RegExp): Promise<string> {
  const last = await readUntilRight(description, read, (text) => pattern.test(text), defaultDeadlineMs);
  assert.match(last, pattern, `${description}: read ${inspect(last)}, expected ${pattern}`);
  return last;
}

/** Long enough for an election and a restart on a busy machine. */
const clusterDeadlineMs = 120_000;

/**
 * Like `untilEqual`, but a box that refuses or does not answer is asked again, because it might be restarting
 * or the cluster might be electing a leader.
 */
export async function untilEqualInCluster<T>(
  description: string,
  read: Read<T>,
  expected: NoInfer<T>,
  withinMs = clusterDeadlineMs,
): Promise<void> {
  let cause: unknown;
  const readIfAnswered = async (): Promise<T | undefined> => {
    try {
      return await read();
    } catch (error) {
      cause = error;
      return undefined;
    }
  };
  await untilEqual(description, readIfAnswered, expected, withinMs).catch((error: Error) => {
    throw error instanceof DeadlineError ? new DeadlineError(error.message, { cause }) : error;
  });
}

/**
 * A wait does not give up before it has read this often. If the whole machine stood still until the deadline,
 * the box thus gets time to catch up before its value counts as wrong.
 */
const minReadings = 20;

/** Returns the first right value, or the last wrong one. Throws DeadlineError if there is no value at the end. */
async function readUntilRight<T>(
  description: string,
  read: Read<T>,
  isRight: (value: T) => boolean,
  withinMs: number,
): Promise<T> {
  const start = systemClock.monotonic();
  for (let readings = 1; ; readings++) {
    const waited = systemClock.monotonic() - start;
    const value = await read();
    if (value !== undefined && isRight(value)) return value;
    if (waited >= withinMs && readings >= minReadings) {
      if (value !== undefined) return value;
      throw new DeadlineError(`waited ${withinMs / 1000} s for ${description}`);
    }
    await systemClock.sleep(pauseAfter(waited));
  }
}

/**
 * Tells whether an error is a timeout. It also checks the error's `cause`, because test helpers wrap errors
 * to add a log or a screen's text. A failed assertion never counts as a timeout.
 */
export function isDeadline(error: unknown): boolean {
  if (!(error instanceof Error) || error instanceof AssertionError) return false;
  const isTestTimeout = "failureType" in error && error.failureType === "testTimeoutFailure";
  // Playwright and `AbortSignal.timeout` both name their error class TimeoutError.
  const isTimeout = error instanceof DeadlineError || error.name === "TimeoutError";
  return isTestTimeout || isTimeout || isDeadline(error.cause);
}

const deaths: string[] = [];

/**
 * Records the death of `child` if that process fails without the test having killed it. A timeout that
 * follows is then not blamed on a slow machine. The record ends with the last lines of the process's log.
 */
export function watchForDeath(name: string, child: ChildProcess, readLog = (): string => ""): void {
  child.once("exit", (code, signal) => {
    if (code === 0 || child.killed) return;
    deaths.push(`${name} died with ${signal ?? `code ${code}`}\n${readLog().slice(-1500)}`.trim());
  });
}

/** Returns the watched processes that have died since the last call. */
export const takeDeaths = (): readonly string[] => deaths.splice(0);
