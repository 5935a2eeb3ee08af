// Builds the archive of one year of the ledger. It holds every ledger row, in the form from which the row's
// hash is computed, and a verification script that works without Quoin. The script verifies the hash chain
// that links the ledger rows, the numbering in each till, and the tills' closings. Names and titles appear
// only as hashes, except cashiers' names, the identifiers of units, and what earlier versions hashed as clear text.
import { readFile } from "node:fs/promises";
import { Readable } from "node:stream";
import { createGzip } from "node:zlib";
import type { ArchiveRow } from "#books/index.ts";
import type { Core } from "#core.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { FileAnswer } from "#http/handler.ts";
import { findDayStart } from "#runtime/days.ts";
import { finishInTurns, inTurns } from "#runtime/event-loop.ts";
import { buildTarHeader, tarEnd, tarPadding } from "#runtime/formats/tar.ts";

export async function buildYearArchive(
  { accounting, books, zone, clock, config }: Core,
  year: number,
): Promise<FileAnswer> {
  const { first, last, before } = await books.archive(
    findDayStart(`${year}-01-01`, zone, accounting.query({ name: "calendar" })).at,
    findDayStart(`${year + 1}-01-01`, zone, accounting.query({ name: "calendar" })).at,
    `${year}-01-01`,
  );
  const head = `${JSON.stringify({ year, site: config.box.name, first, last, before })}\n`;
  const program = await readFile(new URL("../../books/verify-archive.py", import.meta.url));
  const rows = (): Generator<string> => toJsonLines(books.archiveRows(first, last));
  const at = Math.floor(clock.now() / 1_000);
  // A tar header needs the file's size first. Read the rows twice rather than hold a whole year in memory.
  const bytes = Buffer.byteLength(head) + (await finishInTurns(countBytes(rows())));
  async function* parts(): AsyncGenerator<Buffer> {
    yield Buffer.concat([
      buildTarHeader("verify.py", program.length, at),
      program,
      tarPadding(program.length),
    ]);
    yield Buffer.concat([buildTarHeader("ledger.jsonl", bytes, at), Buffer.from(head)]);
    for await (const line of inTurns(rows(), ({ length }) => length)) yield Buffer.from(line);
    yield Buffer.concat([tarPadding(bytes), tarEnd]);
  }
  return {
    name: `quoin-${year}.tar.gz`,
    type: "application/gzip",
    body: Readable.from(parts()).pipe(createGzip()),
  };
}

function* countBytes(lines: Iterable<string>): LongWork<number> {
  let bytes = 0;
  for (const line of lines) {
    bytes += Buffer.byteLength(line);
    yield;
  }
  return bytes;
}

function* toJsonLines(rows: Iterable<ArchiveRow>): Generator<string> {
  for (const row of rows) yield `${JSON.stringify(row)}\n`;
}
