// Shared helpers of the spool tests: a spool in a temporary directory, and sample jobs and documents.
import { createHash, randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { BoxId, JobId, QueueName, UserId } from "#domain/ids.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { Spool, type SpoolFile, type SpoolLimits, type SpoolParts } from "#printing/spool/spool.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog, type Log } from "#runtime/logs/log.ts";
import { systemRandom, uuidv7 } from "#runtime/random.ts";
import { testStart } from "#test/fakes/clock.ts";

export const boxKey = Buffer.alloc(32, 7);
export const generousSpoolLimits: SpoolLimits = {
  documentBytes: 2 ** 32,
  personBytes: 2 ** 33,
  totalBytes: 2 ** 34,
  personJobs: 1e6,
  totalJobs: 1e6,
  keepFreeBytes: 0,
};
export const discardingLog: Log = createLog({ level: "error", sink: { write: () => {} } });

export async function createTempDirectory(t: TestContext): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "quoin-spool-"));
  t.after(() => rm(path, { recursive: true, force: true }));
  return path;
}

export async function openSpool(
  t: TestContext,
  directory: string,
  more: Partial<SpoolParts> = {},
): Promise<Spool> {
  const spool = await Spool.open({
    directory,
    boxKey,
    clock: systemClock,
    random: systemRandom,
    limits: generousSpoolLimits,
    log: discardingLog,
    ...more,
  });
  t.after(() => spool.close().catch(() => {}));
  return spool;
}

let number = 0;

export function buildSpoolJob(more: Partial<Job> = {}): Job {
  const id = uuidv7(testStart, systemRandom) as JobId;
  const sender = { strength: "proven", user: "u-ann" as UserId, named: "ann", address: "10.0.0.1" } as const;
  return {
    id,
    number: ++number,
    queue: "hall" as QueueName,
    title: "Contrat-secret-4711",
    sender,
    state: "pending-held",
    reasons: ["job-release-wait"],
    ticket: plainTicket,
    spoolBox: "box-1" as BoxId,
    attempt: 0,
    resolved: [],
    createdAt: testStart,
    heldByClient: false,
    ...more,
  };
}

/** Returns an incompressible, random document that contains `marker`. */
export const randomDocument = (bytes: number, marker = "MARKER-91af"): Buffer => {
  const document = randomBytes(bytes);
  document.write(marker, Math.min(100, Math.max(0, bytes - marker.length)));
  return document;
};

export const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

export function assertAccepted<T>(value: T | Refusal): T {
  if (isRefusal(value)) throw new Error(`refused: ${value.refused}`);
  return value;
}

/** Writes a whole document into the spool in chunks of `step` bytes. */
export async function putDocument(
  spool: Spool,
  job: Job,
  document: Uint8Array,
  step = 16_384,
): Promise<SpoolFile> {
  const file = assertAccepted(await spool.create(job));
  for (let at = 0; at < document.length; at += step)
    assertAccepted((await file.write(document.subarray(at, at + step))) ?? "taken");
  assertAccepted(await file.finish({ format: "application/pdf" }));
  return file;
}

export async function readAll(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of stream) chunks.push(chunk);
  return Buffer.concat(chunks);
}
