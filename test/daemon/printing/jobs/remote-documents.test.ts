// Tests a document fetched from the box that took it: whole and the right one, or nothing of it stays and nothing is printed, whatever that
// box answers.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { BoxId, ReservationId } from "../../../../daemon/domain/ids.ts";
import type { Job } from "../../../../daemon/domain/job.ts";
import { type DocumentPeers, Documents } from "../../../../daemon/printing/jobs/remote-documents.ts";
import type { Spool } from "../../../../daemon/printing/spool/spool.ts";
import { systemClock } from "../../../../daemon/runtime/clock.ts";
import { isFault } from "../../../../daemon/runtime/faults.ts";
import { createLog } from "../../../../daemon/runtime/log.ts";
import { aDocument, aJob, openSpool, readAll, sha256, temporary } from "../spool-fixture.ts";

const purpose = { reservation: "r-1" as ReservationId };
const document = aDocument(300_000);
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

/** `answer`: what the box that took the document sends from this byte on; the first time `nth` is 0. */
async function here(
  t: TestContext,
  answer: (from: number, nth: number) => AsyncIterable<Uint8Array>,
): Promise<SourceBox> {
  const spool = await openSpool(t, await temporary(t));
  const log: string[] = [];
  const asked: number[] = [];
  const peers: DocumentPeers = {
    serve: () => undefined,
    call: async (_node, _path, { query }) => {
      const from = Number(query?.["from"]);
      return { body: answer(from, asked.push(from) - 1) };
    },
  };
  const documents = new Documents({
    box: "box-2" as BoxId,
    peers,
    spool,
    accounting: { ask: () => undefined } as never,
    seen: () => undefined,
    clock: { ...systemClock, sleep: async () => undefined },
    log: createLog({ level: "info", sink: { write: (line) => void log.push(line) } }),
  });
  const job = aJob({
    document: { format: "application/pdf", bytes: document.length, hash: sha256(document) },
  });
  const take = (): Promise<void> => documents.take(job, job.spoolBox, purpose, new AbortController().signal);
  return { job, spool, log, asked, take };
}

test("it comes whole, and is picked up where its line broke", async (t) => {
  const { job, spool, asked, take } = await here(t, async function* (from, nth) {
    yield* pieces(document.subarray(0, nth < 2 ? 100_000 * (nth + 1) : document.length), from);
    if (nth < 2) throw new Error("the line broke");
  });
  await take();
  assert.equal(sha256(await readAll(spool.read(job.id))), sha256(document));
  assert.deepEqual(asked, [0, 100_000, 200_000]);
});

const other = Buffer.from(document);
other[123_456] = (other[123_456] ?? 0) ^ 1;
const wrong: Readonly<Record<string, Uint8Array>> = {
  "with one bit changed": other,
  "that is cut short": document.subarray(0, 299_999),
  "that is longer": Buffer.concat([document, Buffer.alloc(1)]),
  "that is empty": Buffer.alloc(0),
};
for (const [what, sent] of Object.entries(wrong))
  test(`a document ${what} is not printed: nothing of it stays, and the job can be asked for again`, async (t) => {
    let isRight = false;
    const { job, spool, log, take } = await here(t, (from) => pieces(isRight ? document : sent, from));
    await assert.rejects(take(), (error) => isFault(error, "document-elsewhere"));
    assert.equal(spool.has(job.id), false);
    if (sent.length > 0) assert.match(log.join(""), /"from":"box-1".*another document than the job's/);
    isRight = true;
    await take();
    assert.equal(sha256(await readAll(spool.read(job.id))), sha256(document));
  });

test("a box whose line breaks again and again is given up, and nothing of its document stays", async (t) => {
  const { job, spool, asked, take } = await here(t, async function* (from) {
    yield document.subarray(from, from + 1);
    throw new Error("the line broke");
  });
  await assert.rejects(take(), (error) => isFault(error, "document-elsewhere"));
  assert.equal(spool.has(job.id), false);
  assert.ok(asked.length < 10, `${asked.length}`);
});
