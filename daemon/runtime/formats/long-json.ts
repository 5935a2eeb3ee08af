// Writes and reads JSON of several megabytes in steps, so that other work can run in between. The text is
// ordinary JSON, in which each item of the object's lists has a line of its own.
import type { LongWork } from "#domain/long-work.ts";

const chunkLength = 64 * 1024;

/** Encodes pieces of text as UTF-8, in chunks of about 64 KiB. */
export function* encodeInSteps(pieces: Iterable<string>): LongWork<Buffer[]> {
  const chunks: Buffer[] = [];
  let text = "";
  for (const piece of pieces) {
    text += piece;
    if (text.length >= chunkLength) {
      chunks.push(Buffer.from(text));
      text = "";
    }
    yield;
  }
  return text === "" ? chunks : [...chunks, Buffer.from(text)];
}

/** Yields the JSON of an object piece by piece. Only lists that are fields of the object itself are split. */
export function* writeLongJson(
  record: object,
  replacer?: (name: string, value: unknown) => unknown,
): Generator<string> {
  let separator = "\n";
  yield "{";
  for (const [name, given] of Object.entries(record)) {
    const value = replacer ? replacer(name, given) : given;
    if (value === undefined) continue;
    yield `${separator}${JSON.stringify(name)}:`;
    separator = "\n,";
    if (!Array.isArray(value)) {
      yield JSON.stringify(value, replacer);
      continue;
    }
    yield "[";
    for (const [n, item] of value.entries())
      yield `\n${n === 0 ? "" : ","}${JSON.stringify(item, replacer) ?? "null"}`;
    yield "\n]";
  }
  yield "\n}";
}

/**
 * Parses what `writeLongJson` wrote. JSON that has no line break, as older versions wrote it, is parsed in
 * one step. Throws a SyntaxError if the text is damaged or cut short.
 */
export function* parseLongJson(bytes: Buffer): LongWork<Record<string, unknown>> {
  if (bytes.toString("latin1", 0, 2) !== "{\n") return JSON.parse(bytes.toString());
  const fields: [string, unknown][] = [];
  let list: unknown[] | undefined;
  for (let at = 2, end = bytes.indexOf(10, at); end >= 0; at = end + 1, end = bytes.indexOf(10, at)) {
    const line = bytes.toString("utf8", bytes[at] === comma ? at + 1 : at, end);
    if (list && line === "]") list = undefined;
    else if (list) list.push(JSON.parse(line));
    else {
      const opensList = line.endsWith("[");
      const [field] = Object.entries(JSON.parse(`{${line}${opensList ? "]" : ""}}`));
      if (field) fields.push(field);
      if (opensList) list = field?.[1] as unknown[];
    }
    yield;
  }
  if (list || bytes.toString("latin1", bytes.length - 2) !== "\n}")
    throw new SyntaxError("the JSON is cut short");
  return Object.fromEntries(fields);
}

const comma = ",".charCodeAt(0);
