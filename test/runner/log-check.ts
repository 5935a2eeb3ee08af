// Reads the logs of the tests' boxes. A refusal or a bug that nobody is told of fails the everyday test that
// caused it. With QUOIN_LOGGED=print nothing fails, and each file's report lists every logged refusal and fault.
import type { Readable } from "node:stream";
import type { RefusalCode } from "#domain/refusal.ts";
import { refusals } from "#words/problems/refusals.ts";
import { isEverydayTestRunning, usesOrdinaryBox } from "./ordinary-box.ts";

const printsOnly = process.env["QUOIN_LOGGED"] === "print";

interface LogLine {
  readonly level: number;
  readonly msg: string;
  readonly errorKind?: string;
  readonly error?: string;
  readonly refused?: RefusalCode;
  readonly outcome?: { readonly refused?: string };
  /** Of a security event. The way is "box" if no request waits for the command. */
  readonly way?: string;
  readonly reason?: string;
  readonly what?: string;
  readonly command?: string;
  readonly work?: string;
}

const warnLevel = 40;
const errorLevel = 50;
const bugKinds: ReadonlySet<unknown> = new Set(["Bug", "TypeError", "RangeError", "ReferenceError"]);
const bugEvents: ReadonlySet<string> = new Set(["a request met a bug", "the state contradicts itself"]);
const refusalsOfOrdinaryBox: ReadonlySet<unknown> = new Set(["box-observes", "browser-needed"]);
/** Warnings of a refusal that somebody is told of in another way, or that a removal at the same moment causes. */
const harmlessWarnings: ReadonlySet<string> = new Set([
  "a box was not let in",
  "a mailed scan was not taken",
  "a meter reading was refused",
  "an approved act was refused",
]);

const refusalOf = (line: LogLine): string | undefined =>
  line.refused ?? line.outcome?.refused ?? (line.way === "box" ? line.reason : undefined);

const isTemporary = (code: RefusalCode): boolean =>
  code === "upgrade-under-way" || refusals[code]?.http === 503;

/**
 * Whether the line warns that a background task's work was refused. A temporary refusal does not count, because a
 * busy machine or a box's stop causes it. Nor does a fault's line that only mentions a refusal.
 */
const isRefusedWork = ({ level, msg, refused, error }: LogLine): boolean =>
  level >= warnLevel &&
  error === undefined &&
  !harmlessWarnings.has(msg) &&
  refused !== undefined &&
  !isTemporary(refused);

/** Whether no test can cause this line in a sound product, however rude its devices are. */
function isNeverRight(line: LogLine): boolean {
  // Work that outlasts its box's stop finds the store closed.
  if (line.error?.endsWith("from a closed database")) return false;
  if (bugEvents.has(line.msg) || (line.level >= errorLevel && bugKinds.has(line.errorKind))) return true;
  // A main box also logs this if the refusal is a request's answer. But the fixture's requests all have a proof.
  if (line.msg === "a box asked for what it may not do")
    return usesOrdinaryBox() && line.refused === "browser-needed";
  // A request waits for this command, but sends it before its handler runs, so it is logged as the box's own.
  if (line.what === "ask-approval") return false;
  return refusalsOfOrdinaryBox.has(refusalOf(line)) || isRefusedWork(line);
}

const isTrouble = (line: LogLine): boolean =>
  line.level >= errorLevel || line.error !== undefined || refusalOf(line) !== undefined;

const summarize = (line: LogLine): string =>
  [
    line.msg,
    line.work ?? line.command ?? line.what,
    refusalOf(line),
    line.errorKind,
    line.error?.slice(0, 200),
  ]
    .filter((part) => part !== undefined)
    .join(": ");

/** Each line in full, by its summary, so that a task that keeps failing gives one. */
const failures = new Map<string, string>();
const printed = new Set<string>();
const expected: RegExp[] = [];

/** Declares that a box may log such a line, from now to the end of the test's file. */
export function expectInLog(line: RegExp): void {
  expected.push(line);
}

function checkLine(text: string): void {
  if (!text.startsWith('{"level":') || expected.some((pattern) => pattern.test(text))) return;
  let line: LogLine;
  try {
    line = JSON.parse(text);
  } catch {
    return; // A killed box left half a line.
  }
  const fails = isNeverRight(line) && isEverydayTestRunning();
  if (printsOnly && isTrouble(line)) printed.add(`${fails ? "would fail" : "logged"}: ${summarize(line)}`);
  else if (fails) failures.set(summarize(line), text);
}

/** Checks what a process of boxes writes to stderr. */
export function checkLog(stderr: Readable): void {
  let pending = "";
  stderr.setEncoding("utf8").on("data", (text: string) => {
    const lines = (pending + text).split("\n");
    pending = lines.pop() ?? "";
    for (const line of lines) checkLine(line);
  });
}

/** Returns why the test that has just ended must fail, if it must. */
export function takeLoggedFailure(): string | undefined {
  const why = [`a box only logged: ${[...failures.keys()].join("; ")}`, ...failures.values()].join("\n");
  const hasFailed = failures.size > 0;
  failures.clear();
  return hasFailed ? why : undefined;
}

/** Ends a file: forgets what it expected, and returns the lines for its report. */
export function takePrintedLines(): string[] {
  const lines = [...printed];
  printed.clear();
  expected.length = 0;
  return lines;
}
