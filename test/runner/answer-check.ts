// Checks every answer that a test causes against the served OpenAPI document. A mismatch fails the test's file.
import type { ChildProcess } from "node:child_process";
import type { Socket } from "node:net";
import { type SentAnswer, tapAnswers } from "./answer-tap.ts";

/** By route and field, so that a long list gives one line. */
const mismatches = new Map<string, string>();

/** Returns the mismatches since the last call, each in one line. */
export function takeMismatches(): string[] {
  const lines = [...mismatches.values()];
  mismatches.clear();
  return lines;
}

// For a file that runs without the runner, which otherwise takes them after each file.
process.on("exit", () => {
  for (const line of takeMismatches()) {
    console.error(`Error: ${line}`);
    process.exitCode = 1;
  }
});

let schemas: Promise<typeof import("./answer-schemas.ts")> | undefined;

async function checkAnswer(answer: SentAnswer): Promise<void> {
  // Loaded with the first answer, since many test processes get none.
  schemas ??= import("./answer-schemas.ts");
  const found = (await schemas).findMismatch(answer);
  if (found === undefined) return;
  const what = `${answer.route} ${answer.status}: ${found.field} ${found.problem}`;
  mismatches.set(what.replaceAll(/\/\d+\b/g, "/N"), `${what}: ${found.value}`);
}

let isChecking = false;

/** Checks the answers of the servers that this process builds from now on. */
export function checkOwnAnswers(): void {
  if (!isChecking) tapAnswers(checkAnswer);
  isChecking = true;
}

/** Checks the answers of a box that was started with `answerPipeOption` and a pipe as descriptor 3. */
export function checkAnswersOf(box: ChildProcess): void {
  let pending = "";
  (box.stdio[3] as Socket)
    .unref()
    .setEncoding("utf8")
    .on("data", (text: string) => {
      const lines = text.split("\n");
      lines[0] = pending + lines[0];
      pending = lines.pop() ?? "";
      for (const line of lines) void checkAnswer(JSON.parse(line));
    });
}
