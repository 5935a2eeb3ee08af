// Reads input of commands: lists in one argument; and one line from the keyboard or a pipe, for secrets are never arguments, where every
// process of the machine could read them.
import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { say } from "../words/index.ts";
import { type Context, Usage } from "./context.ts";

/** "staff, chess" or "staff; chess"; nothing between two commas is nothing. */
export const listed = (text: string): string[] =>
  text
    .split(/[,;]/)
    .map((part) => part.trim())
    .filter((part) => part !== "");

/** Reads a line for each question: at a terminal without an echo, else from the pipe. Missing lines are "". */
export async function linesOfInput(
  context: Context,
  questions: readonly string[],
): Promise<readonly string[]> {
  const { stdin, stderr } = context.io;
  const atTerminal = stdin.isTTY === true;
  const ask = (question = ""): void => void (atTerminal && stderr.write(question));
  // readline echoes into `output`: into nothing, so that a password is not shown.
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input: stdin, ...(atTerminal ? { output: silent, terminal: true } : {}) });
  const read: string[] = [];
  ask(questions[0]);
  for await (const line of lines) {
    read.push(line);
    ask("\n");
    if (read.length === questions.length) break;
    ask(questions[read.length]);
  }
  lines.close();
  return questions.map((_, i) => read[i] ?? "");
}

/** Reads one line as {@link linesOfInput} does; an empty one is a usage error. */
export async function firstLineOfInput(context: Context, question: string): Promise<string> {
  const [line = ""] = await linesOfInput(context, [question]);
  if (line === "") throw new Usage(say(context.language, "cli.usage.input"));
  return line;
}
