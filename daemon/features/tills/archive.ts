// Archive of the ledger's year: every row as its hash covers it, with a program that verifies the chain, the tills' numbers and their
// closings without Quoin. Names and titles are hashes there, but for the cashiers'.
import { readFile } from "node:fs/promises";
import { Readable } from "node:stream";
import { createGzip } from "node:zlib";
import type { ArchiveRow } from "../../books/index.ts";
import { beginningOf } from "../../runtime/days.ts";
import type { FileAnswer } from "../../http/handler.ts";
import { tarEnd, tarFill, tarHead } from "../../runtime/tar.ts";
import type { Core } from "../../core.ts";

/** Rows read before others get their turn: some 10 ms. */
const atOnce = 1_000;

export async function archiveOf({ books, zone, clock, config }: Core, year: number): Promise<FileAnswer> {
  const { first, last, before } = books.archive(
    beginningOf(`${year}-01-01`, zone),
    beginningOf(`${year + 1}-01-01`, zone),
    `${year}-01-01`,
  );
  const head = `${JSON.stringify({ year, site: config.box.name, first, last, before })}\n`;
  const program = await readFile(new URL("../../books/verify-archive.py", import.meta.url));
  const rows = (): Generator<string> => lines(books.archiveRows(first, last));
  const at = Math.floor(clock.now() / 1_000);
  // A tar says how long a file is before the file: the rows are read twice, so that no year of them is in memory.
  let bytes = Buffer.byteLength(head);
  let read = 0;
  for (const line of rows()) {
    bytes += Buffer.byteLength(line);
    if (++read % atOnce === 0) await clock.sleep(0);
  }
  async function* parts(): AsyncGenerator<Buffer> {
    yield Buffer.concat([tarHead("verify.py", program.length, at), program, tarFill(program.length)]);
    yield Buffer.concat([tarHead("ledger.jsonl", bytes, at), Buffer.from(head)]);
    for (const line of rows()) yield Buffer.from(line);
    yield Buffer.concat([tarFill(bytes), tarEnd]);
  }
  return {
    name: `quoin-${year}.tar.gz`,
    type: "application/gzip",
    body: Readable.from(parts()).pipe(createGzip()),
  };
}

function* lines(rows: Iterable<ArchiveRow>): Generator<string> {
  for (const row of rows) yield `${JSON.stringify(row)}\n`;
}
