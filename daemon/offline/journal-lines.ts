// Text form of a journal file: one line for each entry, chained by hashes, with the group in which it became durable. A later group proves
// that the one before was complete, so a broken line before it is damage.
import { createHash } from "node:crypto";

/** Texts of entries for the disk: the hash of an entry is that of its text before. */
export interface EntryTexts {
  seal(json: string): string;
  open(json: string): string;
}

export interface Entry<Fact> {
  readonly epoch: number;
  readonly sequence: number;
  /** Hash of the entry before; "" of the first. */
  readonly after: string;
  /** ms since 1970. */
  readonly at: number;
  readonly fact: Fact;
  readonly hash: string;
}

/** A place in the chain: the entry of this number, and its hash. */
export interface ChainPosition {
  readonly sequence: number;
  readonly hash: string;
}

export const beginning: ChainPosition = { sequence: 0, hash: "" };

/** SHA-256 of a text, in hexadecimal. */
export const hashText = (text: string): string => createHash("sha256").update(text).digest("hex");

/** Makes entries of facts: numbers them from `before` on, and binds each to the hash of the one before. */
export function chained<Fact>(
  before: ChainPosition,
  told: readonly Pick<Entry<Fact>, "epoch" | "at" | "fact">[],
): readonly Entry<Fact>[] {
  let { sequence, hash: after } = before;
  return told.map(({ epoch, at, fact }) => {
    const entry = { epoch, sequence: ++sequence, after, at, fact };
    after = hashText(JSON.stringify(entry));
    return { ...entry, hash: after };
  });
}

/** `group`: the number of the first entry that was made durable together with this one; all before it were durable by then. */
const lineOf = ({ hash, ...entry }: Entry<unknown>, group: number, texts?: EntryTexts): string => {
  const text = JSON.stringify(entry);
  return `{"hash":"${hash}","group":${group},"entry":${texts?.seal(text) ?? text}}\n`;
};

const linePattern = /^\{"hash":"([0-9a-f]{64})","group":(\d+),"entry":(\{.*\})\}$/s;

/** Encodes entries that become durable together; each line names the group by its first entry. */
export function writeGroup(entries: readonly Entry<unknown>[], texts?: EntryTexts): Buffer {
  const group = entries[0]?.sequence ?? 0;
  return Buffer.from(entries.map((entry) => lineOf(entry, group, texts)).join(""));
}

export interface ReadLines<Fact> {
  readonly entries: readonly Entry<Fact>[];
  /** Length of the part with valid entries, in bytes. */
  readonly length: number;
  /** Broken data behind the valid entries. `later`: an entry follows that was written when this was durable already. */
  readonly broken?: { readonly later: boolean };
}

/** Reads the entries of a file that continue the chain from `before`, up to the first broken line. */
export function readLines<Fact>(bytes: Buffer, before: ChainPosition, texts?: EntryTexts): ReadLines<Fact> {
  const entries: Entry<Fact>[] = [];
  let last = before;
  let length = 0;
  let broken = false;
  for (const { text, end } of linesOf(bytes)) {
    const line = text === undefined ? undefined : readLine<Fact>(text, texts);
    if (broken) {
      if (line && line.group > last.sequence + 1) return { entries, length, broken: { later: true } };
    } else if (!line || line.entry.sequence !== last.sequence + 1 || line.entry.after !== last.hash) {
      broken = true;
    } else {
      entries.push(line.entry);
      last = line.entry;
      length = end;
    }
  }
  return broken ? { entries, length, broken: { later: false } } : { entries, length };
}

/** `text` undefined: the last one has no end. */
function* linesOf(bytes: Buffer): Generator<{ readonly text: string | undefined; readonly end: number }> {
  for (let start = 0; start < bytes.length; ) {
    const at = bytes.indexOf(10, start);
    const end = at < 0 ? bytes.length : at + 1;
    yield { text: at < 0 ? undefined : bytes.toString("utf8", start, at), end };
    start = end;
  }
}

function readLine<Fact>(
  line: string,
  texts?: EntryTexts,
): { readonly entry: Entry<Fact>; readonly group: number } | undefined {
  const [, hash = "", group, written = ""] = linePattern.exec(line) ?? [];
  const text = texts?.open(written) ?? written;
  if (hash === "" || hashText(text) !== hash) return undefined;
  return { entry: { ...(JSON.parse(text) as Omit<Entry<Fact>, "hash">), hash }, group: Number(group) };
}
