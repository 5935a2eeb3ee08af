// Reads the output of `quoin … --help`.
import { Readable, Writable } from "node:stream";
import type { Io } from "#cli/context.ts";
import { runCli } from "#cli/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import type { Language } from "#words/index.ts";

interface Entry {
  readonly name: string;
  readonly text: string;
}

interface Page {
  readonly commands: readonly Entry[];
  readonly options: readonly Entry[];
}

/** Extracts the command words from a usage line: `quoin user add <login>` → user, add. */
export const wordsOf = (usage: string): string[] =>
  usage
    .split(" ")
    .slice(1)
    .filter((word) => /^[a-z-]+$/.test(word));

export async function helpPage(language: Language, words: readonly string[]): Promise<Page> {
  const lines = (await captureHelp([...words, "--help", "--language", language])).split("\n");
  const page = { commands: [] as Entry[], options: [] as Entry[] };
  let entries: Entry[] | undefined;
  for (const line of lines) {
    if (/^\S/.test(line))
      entries = line.startsWith("Comm")
        ? page.commands
        : line.startsWith("Option")
          ? page.options
          : undefined;
    else if (entries && line.trim() !== "") addHelpLine(entries, line);
  }
  return page;
}

/** Parses one line of a help section, which either starts a new entry or continues the previous one. */
function addHelpLine(entries: Entry[], line: string): void {
  const plain = (part: string): string => part.replace(/\s*\[.*\]\s*$/, "").trim();
  const [, name, text = ""] = /^ {2}(\S.*?)(?: {2,}(.*))?$/.exec(line) ?? [];
  if (name !== undefined) entries.push({ name, text: plain(text) });
  else {
    const last = entries.pop();
    if (last) entries.push({ name: last.name, text: plain(`${last.text} ${line.trim()}`) });
  }
}

/** Runs the command line and captures the help that yargs prints to the console. */
async function captureHelp(argv: readonly string[]): Promise<string> {
  const lines: string[] = [];
  const before = console.log;
  console.log = (text: string) => void lines.push(text);
  try {
    await runCli(argv, io);
  } finally {
    console.log = before;
  }
  return lines.join("\n");
}

const silent = (): Writable => new Writable({ write: (_chunk, _encoding, done) => done() });
const io: Io = {
  stdin: Readable.from([]),
  stdout: silent(),
  stderr: silent(),
  clock: systemClock,
  random: systemRandom,
  locale: "en",
  dataDirectory: async () => "data",
  settings: () => Promise.reject(new Error("help asks for no settings")),
  restore: () => Promise.reject(new Error("help restores nothing")),
  version: "0",
  nodeVersion: "0",
};
