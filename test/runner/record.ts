// A node:test reporter that sends the parent process a record as soon as each test ends, so that no result is
// lost if the process dies.
import { readFileSync } from "node:fs";
import type { TestEvent } from "node:test/reporters";
import { inspect } from "node:util";
import { systemClock } from "#runtime/clock.ts";
import { takeMismatches } from "./answer-check.ts";
import { isDeadline, takeDeaths } from "./deadline.ts";
import { takeLoggedFailure, takePrintedLines } from "./log-check.ts";
import { takeLeftForRest } from "./quick.ts";

export type TestRecord =
  | {
      readonly kind: "test";
      readonly file: string;
      readonly name: string;
      readonly end: "passed" | "failed" | "skipped";
      /** Message of the failure. */
      readonly why?: string;
      /** The failure in full, with its stack. */
      readonly error?: string;
      /**
       * Why the test failed. "related" means that it failed only because its parent or one of its subtests
       * did.
       */
      readonly reason?: "deadline" | "related" | "other";
    }
  /**
   * Sent when all of a file's tests have ended. `processorMs` includes child processes; `code` is the exit
   * code that the process would have now.
   */
  | {
      readonly kind: "file";
      readonly file: string;
      readonly ms: number;
      readonly processorMs: number;
      readonly code: number;
      /** Watched processes that died while the file ran. */
      readonly deaths: readonly string[];
      /** The quick run left something of the file for the rest. */
      readonly hasLeftSomething?: boolean;
      /** What the file's boxes logged, if the run only prints it. */
      readonly logged?: readonly string[];
    };

/** Linux's clock ticks per second, the same on every architecture that Quoin supports. */
const ticksPerSecond = 100;

/** Returns the CPU time of this process and its ended children. */
function processorMs(): number {
  // Skip past the program name in parentheses, which may contain spaces.
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)?.split(" ") ?? [];
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return (ticks * 1000) / ticksPerSecond;
}

export default async function* record(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  const write = (line: TestRecord): void => void process.send?.(line);
  /** Maps the number of each test or suite to its file. */
  const fileOf = new Map<number, string>();
  let last = { ms: 0, processorMs: 0 };
  for await (const { type, data } of events) {
    const event = data as Event;
    const file = fileOf.get(event.testId) ?? event.name;
    if (type === "test:start") fileOf.set(event.testId, fileOf.get(event.parentId ?? 0) ?? event.name);
    // An error thrown after its test has ended is reported only as a diagnostic, when the process exits.
    if (type === "test:diagnostic" && data.message.startsWith("Error")) yield `${data.message}\n`;
    const line = toTestRecord(type, event, file);
    if (line !== undefined) write(withLoggedFailure(line));
    if (event.nesting === 0 && (type === "test:pass" || type === "test:fail")) {
      for (const why of takeMismatches())
        write({
          kind: "test",
          file,
          name: "an answer breaks its schema",
          end: "failed",
          reason: "other",
          why,
        });
      const why = takeLoggedFailure();
      if (why) write({ kind: "test", file, name: "after its tests", end: "failed", reason: "other", why });
      const now = { ms: systemClock.monotonic(), processorMs: processorMs() };
      const code = Number(process.exitCode ?? 0);
      write({
        kind: "file",
        file,
        ms: now.ms - last.ms,
        processorMs: now.processorMs - last.processorMs,
        code,
        deaths: takeDeaths(),
        hasLeftSomething: takeLeftForRest(),
        logged: takePrintedLines(),
      });
      last = now;
    }
  }
}

/** Fails a test that has just ended, if its boxes logged what is never right. */
function withLoggedFailure(line: TestRecord): TestRecord {
  const why = takeLoggedFailure();
  if (why === undefined || line.kind !== "test") return line;
  const error = [why, line.error ?? []].flat().join("\n");
  return { ...line, end: "failed", reason: "other", why: why.slice(0, maxMessageLength), error };
}

/** Maximum length of a failure message. The start of a long diff shows what matters. */
const maxMessageLength = 3_000;

interface Event {
  readonly name: string;
  /** Nesting depth; 0 is a file. */
  readonly nesting: number;
  readonly testId: number;
  readonly parentId?: number;
  readonly skip?: string | boolean;
  readonly todo?: string | boolean;
  readonly details?: { readonly type?: string; readonly error?: TestFailure };
}

type TestFailure = Error & { readonly failureType?: string };

function classifyFailure(failure: TestFailure | undefined): "deadline" | "related" | "other" {
  if (isDeadline(failure)) return "deadline";
  return ["subtestsFailed", "cancelledByParent"].includes(failure?.failureType ?? "") ? "related" : "other";
}

/** Converts an event into a record. Each file is a suite, and its tests are reported by name. */
function toTestRecord(
  type: string,
  { name, skip, todo, details }: Event,
  file: string,
): TestRecord | undefined {
  if (type !== "test:pass" && type !== "test:fail") return undefined;
  const isSkipped = skip !== undefined && skip !== false;
  const isSuite = details?.type === "suite";
  // Record a suite only if it is skipped (it counts as one test) or fails by itself, because it cannot be
  // loaded or a hook fails.
  if (isSuite && !isSkipped && (type === "test:pass" || details.error?.failureType === "subtestsFailed"))
    return undefined;
  // A todo test counts as failed.
  const failed = type === "test:fail" || (todo !== undefined && todo !== false);
  const error = failed ? (details?.error?.cause ?? details?.error) : undefined;
  const why = error instanceof Error ? error.message : typeof error === "string" ? error : undefined;
  return {
    kind: "test",
    file,
    name,
    end: failed ? "failed" : isSkipped ? "skipped" : "passed",
    ...(failed ? { reason: classifyFailure(details?.error) } : {}),
    ...(why === undefined ? {} : { why: why.slice(0, maxMessageLength) }),
    ...(error === undefined ? {} : { error: inspect(error, { depth: 4 }) }),
  };
}
