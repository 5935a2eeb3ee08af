// Reads a command's input: lists given in one argument, and lines from the keyboard or a pipe. Secrets are
// read as lines, because any process can see another's arguments.
import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import type { Context } from "./context.ts";
import { usageError } from "./usage-error.ts";

/** Splits a list such as "staff, chess" or "staff; chess", dropping empty items. */
export const splitList = (text: string): string[] =>
  text
    .split(/[,;]/)
    .map((part) => part.trim())
    .filter((part) => part !== "");

/** Splits at commas only, for names that may contain a semicolon. */
export const splitNames = (text: string): string[] =>
  text
    .split(",")
    .map((name) => name.trim())
    .filter((name) => name !== "");

/** Splits at commas and spaces, for addresses and domains. */
export const splitWords = (text: string): string[] => text.split(/[\s,]+/).filter((word) => word !== "");

/**
 * Reads a line for each question: at a terminal without an echo, else from the pipe. Missing lines are "".
 */
export async function promptLines(
  context: Context,
  questions: readonly string[],
): Promise<readonly string[]> {
  const { stdin, stderr } = context.io;
  const atTerminal = stdin.isTTY === true;
  const showPrompt = (question = ""): void => void (atTerminal && stderr.write(question));
  // Discard readline's echo, so that a password is not shown.
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input: stdin, ...(atTerminal ? { output: silent, terminal: true } : {}) });
  const answers: string[] = [];
  showPrompt(questions[0]);
  for await (const line of lines) {
    answers.push(line);
    showPrompt("\n");
    if (answers.length === questions.length) break;
    showPrompt(questions[answers.length]);
  }
  lines.close();
  return questions.map((_, i) => answers[i] ?? "");
}

/** Reads one line as {@link promptLines} does; an empty line is a usage error. */
export async function promptLine(context: Context, question: string): Promise<string> {
  const [line = ""] = await promptLines(context, [question]);
  if (line === "") throw usageError("cli.usage.input");
  return line;
}
