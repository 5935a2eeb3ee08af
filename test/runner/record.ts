// A test reporter: sends the parent process a record of each test that ended, at once, so that nothing is lost when the process dies.
import { readFileSync } from "node:fs";
import type { TestEvent } from "node:test/reporters";
import { inspect } from "node:util";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { isDeadline, takeDeaths } from "./deadline.ts";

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
      /** Of a failure. "related": it failed only because its parent or one of its subtests did. */
      readonly reason?: "deadline" | "related" | "other";
    }
  /** A file whose tests have all ended. `processorMs`: of the process and of what it started. `code`: the process would end with it. */
  | {
      readonly kind: "file";
      readonly file: string;
      readonly ms: number;
      readonly processorMs: number;
      readonly code: number;
      /** Watched processes that died while the file ran. */
      readonly deaths: readonly string[];
    };

/** Ticks of Linux's accounting a second, on every processor that Quoin runs on. */
const ticksPerSecond = 100;

/** Processor time of this process and of its children that have ended. */
function processorMs(): number {
  // The name of the program, in parentheses, may hold spaces.
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)?.split(" ") ?? [];
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return (ticks * 1000) / ticksPerSecond;
}

export default async function* record(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  const write = (line: TestRecord): void => void process.send?.(line);
  /** By number of the test or suite. */
  const fileOf = new Map<number, string>();
  let last = { ms: 0, processorMs: 0 };
  for await (const { type, data } of events) {
    const event = data as Event;
    const file = fileOf.get(event.testId) ?? event.name;
    if (type === "test:start") fileOf.set(event.testId, fileOf.get(event.parentId ?? 0) ?? event.name);
    // An error after the end of its test is told only so, when the process ends.
    if (type === "test:diagnostic" && data.message.startsWith("Error")) yield `${data.message}\n`;
    const line = recorded(type, event, file);
    if (line !== undefined) write(line);
    if (event.nesting === 0 && (type === "test:pass" || type === "test:fail")) {
      const now = { ms: systemClock.monotonic(), processorMs: processorMs() };
      const code = Number(process.exitCode ?? 0);
      write({
        kind: "file",
        file,
        ms: now.ms - last.ms,
        processorMs: now.processorMs - last.processorMs,
        code,
        deaths: takeDeaths(),
      });
      last = now;
    }
  }
}

/** A difference between two long objects begins with what matters. */
const longestWhy = 3_000;

interface Event {
  readonly name: string;
  /** 0: a file. */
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

/** Each file is a suite of its own; its tests are told by name. */
function recorded(type: string, { name, skip, todo, details }: Event, file: string): TestRecord | undefined {
  if (type !== "test:pass" && type !== "test:fail") return undefined;
  const isSkipped = skip !== undefined && skip !== false;
  const isSuite = details?.type === "suite";
  // A suite that is skipped hides an unknown number of tests, and counts as one; it fails by itself when it cannot be read, or its hooks fail.
  if (isSuite && !isSkipped && (type === "test:pass" || details.error?.failureType === "subtestsFailed"))
    return undefined;
  // A test that is only planned is not done.
  const failed = type === "test:fail" || (todo !== undefined && todo !== false);
  const error = failed ? (details?.error?.cause ?? details?.error) : undefined;
  const why = error instanceof Error ? error.message : typeof error === "string" ? error : undefined;
  return {
    kind: "test",
    file,
    name,
    end: failed ? "failed" : isSkipped ? "skipped" : "passed",
    ...(failed ? { reason: classifyFailure(details?.error) } : {}),
    ...(why === undefined ? {} : { why: why.slice(0, longestWhy) }),
    ...(error === undefined ? {} : { error: inspect(error, { depth: 4 }) }),
  };
}
