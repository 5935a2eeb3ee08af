// Waits with a deadline, and distinguishes a test that timed out, which a busy machine can explain, from one
// that failed for any other reason.
import { AssertionError } from "node:assert";
import type { ChildProcess } from "node:child_process";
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

/** Polls until `poll` returns a value. Tests use this instead of sleeping. */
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
