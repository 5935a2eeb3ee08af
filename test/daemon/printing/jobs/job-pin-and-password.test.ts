// Tests locked jobs. A password-protected document is replaced by an unlocked copy, and the password is not
// kept. A job that is locked with a PIN stays unlocked only for the session in which the PIN was entered.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { type TestContext, test } from "node:test";
import { SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { BoxId, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import type { Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { Locks } from "#printing/jobs/job-pin-and-password.ts";
import type { DocumentPeers } from "#printing/jobs/remote-documents.ts";
import type { World } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { buildSubmission, createIntakeFixture, pdf, streamOfChunks } from "../intake-fixture.ts";

const ann: Actor = { kind: "user", name: "ann" };
const box = "box-1" as BoxId;
/** Stub check that the user is still signed in. */
const always = (): boolean => true;

/** A fake inspection that accepts one password and returns the document's content unchanged. */
const inspection: Pick<Inspection, "unlock"> = {
  unlock: async (open, _size, password) => {
    const document = new HeldDocument(undefined);
    for await (const piece of open()) document.append(piece);
    if (password !== "sésame") return refuse("document-password-error");
    return {
      facts: { pages: [{ color: false, size: "a4" }], copiesInside: 1, engine: "test" },
      pdf: document,
    };
  },
};

async function lockedJob(t: TestContext) {
  const { spool, intake, accepted, clock, directory } = await createIntakeFixture(t);
  const { deps, world } = fakeBox(clock);
  const { accounting } = deps;
  const accept = (job: Job) =>
    accounting.execute({ name: "accept-job", by: ann, job }).then(() => intake.markRecorded(job.id));
  world.must({ name: "set-printer", by: ann, printer: "hall" as PrinterName, uri: "ipp://192.0.2.9" });
  world.must({
    name: "set-queue",
    by: ann,
    queue: { name: "hall" as QueueName, mode: "pull", printers: ["hall" as PrinterName] },
    makeDefault: true,
  });
  const job = (await intake.submit(
    buildSubmission(),
    pdf,
    streamOfChunks(Buffer.from("%PDF locked")),
  )) as Job;
  const document = {
    ...(job.document as NonNullable<Job["document"]>),
    problem: "document-password-error",
  } as const;
  await accept({ ...job, document });
  const verify = async (text: string, hash: string | undefined) => hash === `slowly ${text}`;
  const parts = {
    accounting,
    spool,
    intake,
    inspection,
    verify,
    tries: new SignInAttempts({
      accounting,
      clock,
      box: "box-1" as BoxId,
      recordSecurityEvent: () => undefined,
    }),
    clock,
    box,
  };
  /**
   * Awaits the promise `under`. If a second job (the decrypted copy of the password-protected document) is
   * submitted meanwhile, accepts that job first.
   */
  const settled = async <T>(under: Promise<T>): Promise<T> => {
    const over = under.then(() => true);
    while (accepted.length < 2)
      if (await Promise.race([over, new Promise((resolve) => setImmediate(resolve))])) return under;
    await accept(accepted[1] as Job);
    return under;
  };
  return { parts, world, job, accepted, settled, directory, clock };
}

const jobs = (world: World): Job[] => [...world.scan("/q/job/")];

test("the right password replaces a protected document with an unlocked copy of the job", async (t) => {
  const { parts, world, job, settled, directory } = await lockedJob(t);
  const locks = new Locks(parts);
  assert.deepEqual(await settled(locks.unlock(job.id, "sésame", ann, always)), { done: true });
  const [copy, ...others] = jobs(world);
  assert.ok(copy && others.length === 0);
  assert.notEqual(copy.id, job.id);
  assert.deepEqual(
    [copy.sender, copy.title, copy.ticket, copy.queue],
    [job.sender, job.title, job.ticket, job.queue],
  );
  assert.equal(copy.document?.problem, undefined);
  assert.ok(
    !JSON.stringify([...world.records.values(), ...world.rows]).includes("sésame"),
    "the ledger never had the word",
  );
  assert.ok(!(await readFile(`${directory}/${copy.id}.job`)).includes("sésame"));
  assert.deepEqual(await locks.unlock(job.id, "sésame", ann, always), refuse("job-not-possible"), "once");
});

test("five wrong document passwords block even the right one for 15 minutes", async (t) => {
  const { parts, job, world } = await lockedJob(t);
  const locks = new Locks(parts);
  for (let tried = 0; tried < 5; tried++)
    assert.deepEqual(await locks.unlock(job.id, `wrong ${tried}`, ann, always), refuse("password-wrong"));
  const locked = await locks.unlock(job.id, "sésame", ann, always);
  assert.ok(isRefusal(locked) && locked.refused === "locked");
  assert.equal(jobs(world).length, 1);
});

test("a document's password entered on another box unlocks the job on the box that stores it, or fails if that is unreachable", async (t) => {
  const { parts, job, settled } = await lockedJob(t);
  let serve: Parameters<DocumentPeers["serve"]>[1] | undefined;
  const calls: string[] = [];
  const peers: DocumentPeers = {
    serve: (path, handler) => {
      calls.push(path);
      serve = handler;
    },
    call: async (node, path, { body }) => {
      calls.push(`${node} ${path}`);
      if (!serve) throw new Error("silent");
      const call = {
        node: "box-2",
        query: new URLSearchParams(),
        body: streamOfChunks(Buffer.from(JSON.stringify(body))),
        signal: t.signal,
      };
      const { body: answered } = await serve(call);
      return { body: streamOfChunks(Buffer.from(JSON.stringify(answered))) };
    },
  };
  const elsewhere = new Locks({ ...parts, box: "box-2" as BoxId, peers });
  serve = undefined;
  assert.deepEqual(await elsewhere.unlock(job.id, "sésame", ann, always), refuse("job-not-here"));
  new Locks({ ...parts, peers });
  assert.deepEqual(await settled(elsewhere.unlock(job.id, "sésame", ann, always)), { done: true });
  assert.deepEqual(calls, ["unlock", "box-1 unlock", "unlock", "box-1 unlock"]);
});

test("a job's PIN unlocks it for one session, and five wrong guesses block it", async (t) => {
  const { parts, clock } = await lockedJob(t);
  const pin = `slowly ${createHash("sha256").update("2468").digest("hex")}`;
  const job = (await parts.intake.submit(
    buildSubmission({ pin }),
    pdf,
    streamOfChunks(Buffer.from("%PDF")),
  )) as Job;
  assert.deepEqual(job.reasons, ["job-release-wait", "job-password-wait"]);
  await parts.accounting.execute({ name: "accept-job", by: ann, job });
  const locks = new Locks(parts);
  assert.equal(locks.of(job), "pin");
  assert.deepEqual(await locks.unlock(job.id, "1357", ann, always), refuse("pin-wrong"));
  assert.equal(locks.of(job), "pin");
  assert.deepEqual(await locks.unlock(job.id, "2468", ann, always), { done: true });
  assert.equal(locks.of(job), undefined);
  clock.advance(5 * 60_000);
  assert.equal(locks.of(job), "pin", "the next visit is asked again");
  let signedIn = true;
  await locks.unlock(job.id, "2468", ann, () => signedIn);
  assert.equal(locks.of(job), undefined);
  signedIn = false;
  assert.equal(locks.of(job), "pin", "it ends with the visit in which it was typed");
  for (let tried = 0; tried < 5; tried++) await locks.unlock(job.id, `${tried}`, ann, always);
  const refused = await locks.unlock(job.id, "2468", ann, always);
  assert.ok(isRefusal(refused) && refused.refused === "locked");
});

test("a job that is deleted or reassigned while its document's password is checked stays deleted, or with its new owner", async (t) => {
  for (const meanwhile of ["deleted", "given away"] as const) {
    const { parts, world, job, settled } = await lockedJob(t);
    world.must({
      name: "add-user",
      by: ann,
      user: "u-ben" as UserId,
      login: "ben",
      displayName: "Ben",
      limited: false,
    });
    const slow: typeof inspection = {
      unlock: async (...args) => {
        const { execute: propose } = parts.accounting;
        if (meanwhile === "deleted")
          await propose({ name: "cancel-job", by: ann, job: job.id, reason: "deleted by its owner" });
        else
          await propose({
            name: "assign-job",
            by: ann,
            job: job.id,
            user: "u-ben" as UserId,
            reason: "it is his",
          });
        return inspection.unlock(...args);
      },
    };
    const answer = await settled(
      new Locks({ ...parts, inspection: slow }).unlock(job.id, "sésame", ann, always),
    );
    const left = jobs(world).map(({ sender }) => sender.user);
    if (meanwhile === "deleted") assert.deepEqual([answer, left], [refuse("job-not-possible"), []]);
    else assert.deepEqual([answer, left], [{ done: true }, ["u-ben"]]);
  }
});

test("wrong guesses at a job PIN are counted across all jobs of its owner", async (t) => {
  const { parts } = await lockedJob(t);
  const pin = `slowly ${createHash("sha256").update("2468").digest("hex")}`;
  const sent: Job[] = [];
  for (let number = 0; number < 6; number++) {
    const job = (await parts.intake.submit(
      buildSubmission({ pin }),
      pdf,
      streamOfChunks(Buffer.from("%PDF")),
    )) as Job;
    sent.push({ ...job, sender: { ...job.sender, user: "u-ann" as UserId } });
    await parts.accounting.execute({ name: "accept-job", by: ann, job: sent.at(-1) as Job });
  }
  const locks = new Locks(parts);
  const answers = [];
  for (const [guess, { id }] of sent.entries()) answers.push(await locks.unlock(id, `${guess}`, ann, always));
  assert.deepEqual(
    answers.map((answer) => isRefusal(answer) && answer.refused),
    [...Array.from({ length: 5 }, () => "pin-wrong"), "locked"],
  );
});
