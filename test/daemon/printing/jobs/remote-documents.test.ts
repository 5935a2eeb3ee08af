// Tests fetching a document from the box that accepted it. Unless it arrives complete and correct, nothing is
// kept or printed.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { BoxId, ReservationId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { type DocumentPeers, RemoteDocuments } from "#printing/jobs/remote-documents.ts";
import type { Spool } from "#printing/spool/spool.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import { createLog } from "#runtime/logs/log.ts";
import {
  buildSpoolJob,
  createTempDirectory,
  openSpool,
  randomDocument,
  readAll,
  sha256,
} from "../spool-fixture.ts";

const purpose = { reservation: "r-1" as ReservationId };
const document = randomDocument(300_000);
const pieces = async function* (of: Uint8Array, from = 0): AsyncGenerator<Uint8Array> {
  for (let at = from; at < of.length; at += 50_000) yield of.subarray(at, at + 50_000);
};

interface SourceBox {
  readonly job: Job;
  readonly spool: Spool;
  readonly log: readonly string[];
  readonly asked: readonly number[];
  take(): Promise<void>;
}

/**
 * Sets up the fetching box. `answer` gives the bytes that the source box sends from offset `from` on the
 * `nth` request, counted from 0.
 */
async function setUp(
  t: TestContext,
  answer: (from: number, nth: number) => AsyncIterable<Uint8Array>,
): Promise<SourceBox> {
  const spool = await openSpool(t, await createTempDirectory(t));
  const log: string[] = [];
  const offsets: number[] = [];
  const peers: DocumentPeers = {
    serve: () => undefined,
    call: async (_node, _path, { query }) => {
      const from = Number(query?.["from"]);
      return { body: answer(from, offsets.push(from) - 1) };
    },
  };
  const documents = new RemoteDocuments({
    box: "box-2" as BoxId,
    peers,
    spool,
    accounting: { query: () => undefined },
    seen: () => undefined,
    clock: { ...systemClock, sleep: async () => undefined },
    log: createLog({ level: "info", sink: { write: (line) => void log.push(line) } }),
  });
  const job = buildSpoolJob({
    document: { format: "application/pdf", bytes: document.length, hash: sha256(document) },
  });
  const take = (): Promise<void> => documents.take(job, job.spoolBox, purpose, new AbortController().signal);
  return { job, spool, log, asked: offsets, take };
}

test("a document fetched from another box arrives complete, resuming after a broken connection", async (t) => {
  const {
    job,
    spool,
    asked: offsets,
    take,
  } = await setUp(t, async function* (from, nth) {
    yield* pieces(document.subarray(0, nth < 2 ? 100_000 * (nth + 1) : document.length), from);
    if (nth < 2) throw new Error("the line broke");
  });
  await take();
  assert.equal(sha256(await readAll(spool.read(job.id))), sha256(document));
  assert.deepEqual(offsets, [0, 100_000, 200_000]);
});

test("fetching a document from a busy box is retried a limited number of times", async (t) => {
  let busyAnswers = 20;
  const { job, spool, take } = await setUp(t, (from) => {
    if (busyAnswers-- > 0) throw Object.assign(new Error("too many documents"), { code: "busy" });
    return pieces(document, from);
  });
  await take();
  assert.equal(sha256(await readAll(spool.read(job.id))), sha256(document));
  busyAnswers = Number.POSITIVE_INFINITY;
  await assert.rejects(take(), (error) => isFault(error, "document-elsewhere"));
});

const other = Buffer.from(document);
other[123_456] = (other[123_456] ?? 0) ^ 1;
const wrongDocuments: Readonly<Record<string, Uint8Array>> = {
  "with one bit changed": other,
  "that is cut short": document.subarray(0, 299_999),
  "that is longer": Buffer.concat([document, Buffer.alloc(1)]),
  "that is empty": Buffer.alloc(0),
};
for (const [what, sent] of Object.entries(wrongDocuments))
  test(`a fetched document ${what} is discarded unprinted, and the job can be released again`, async (t) => {
    let isRight = false;
    const { job, spool, log, take } = await setUp(t, (from) => pieces(isRight ? document : sent, from));
    await assert.rejects(take(), (error) => isFault(error, "document-elsewhere"));
    assert.equal(spool.has(job.id), false);
    if (sent.length > 0) assert.match(log.join(""), /"from":"box-1".*another document than the job's/);
    isRight = true;
    await take();
    assert.equal(sha256(await readAll(spool.read(job.id))), sha256(document));
  });

test("a fetch from another box is abandoned after repeated disconnects, leaving no partial file", async (t) => {
  const {
    job,
    spool,
    asked: offsets,
    take,
  } = await setUp(t, async function* (from) {
    yield document.subarray(from, from + 1);
    throw new Error("the line broke");
  });
  await assert.rejects(take(), (error) => isFault(error, "document-elsewhere"));
  assert.equal(spool.has(job.id), false);
  assert.ok(offsets.length < 10, `${offsets.length}`);
});
