// Tests that no mail in a mailbox holds up the others, whether it waits, hangs or cannot be fetched.
import assert from "node:assert/strict";
import { test } from "node:test";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { type FetchedMailHandler, MailboxBacklog } from "#runtime/mail/received/mailbox-backlog.ts";
import { ManualClock } from "#test/fakes/clock.ts";

/** A mailbox whose mails are single words. The server fails at "refused", and hangs up at "breaking". */
function mailboxWith(mails: string[], handle: FetchedMailHandler) {
  const clock = new ManualClock();
  const backlog = new MailboxBacklog(clock);
  const flags = new Map<string, readonly string[]>();
  const client: Parameters<typeof backlog.readRound>[0] = {
    mailbox: false,
    usable: true,
    search: async () => [...mails.keys()].filter((uid) => !flags.has(String(uid))),
    fetchOne: async (uid) => {
      const mail = mails[Number(uid)] ?? "";
      client.usable = mail !== "breaking";
      if (mail === "refused" || mail === "breaking") throw new Error(mail);
      return {
        seq: Number(uid),
        uid: Number(uid),
        size: mail === "huge" ? 60_000_000 : mail.length,
        source: Buffer.from(mail),
      };
    },
    messageFlagsAdd: async (uid, added) => Boolean(flags.set(String(uid), added)),
  };
  /** Runs one round, and lets the time pass for which it waits. */
  const readRound = async (): Promise<number> => {
    let hasEnded = false;
    const round = backlog.readRound(client, "documents", handle).finally(() => (hasEnded = true));
    round.catch(() => undefined);
    for (await yieldToEventLoop(); !hasEnded; await yieldToEventLoop()) clock.advance(250);
    return round;
  };
  return { clock, readRound, flagsOf: (mail: string) => flags.get(String(mails.indexOf(mail))) };
}

const many = (count: number, mail: string): string[] => Array(count).fill(mail);

test("hundreds of deferred mails do not delay a new one, and are retried with backoff", async () => {
  let tries = 0;
  const mails = [...many(200, "waiting"), "good", ...many(200, "waiting")];
  const { clock, readRound, flagsOf } = mailboxWith(mails, async (raw) => {
    tries++;
    return raw.toString() === "good" ? "done" : "later";
  });
  assert.equal(await readRound(), 1);
  assert.deepEqual(flagsOf("good"), ["\\Seen"]);
  for (let round = 0; round < 60; round++) {
    clock.advance(30_000);
    await readRound();
  }
  assert.ok(tries > 400 * 5 && tries < 400 * 15, `${tries} tries`);
  assert.equal(flagsOf("waiting"), undefined);
});

test("incoming mails that are slow to process do not delay the next mail, and are not processed again at the next poll", async () => {
  const slow = Promise.withResolvers<"done">();
  let begun = 0;
  const { readRound, flagsOf } = mailboxWith([...many(40, "slow"), "good"], async (raw) => {
    begun++;
    return raw.toString() === "slow" ? slow.promise : "done";
  });
  assert.deepEqual([await readRound(), await readRound(), flagsOf("good")], [1, 0, ["\\Seen"]]);
  slow.resolve("done");
  assert.deepEqual([await readRound(), begun], [40, 41]);
});

test("a mail that cannot be fetched stays unread and does not block the next ones", async () => {
  const { readRound, flagsOf } = mailboxWith(
    ["refused", "breaking", "huge", "good"],
    async (_, { isTooLarge }) => (isTooLarge ? "too-large" : "done"),
  );
  await assert.rejects(readRound(), /breaking/);
  await assert.rejects(readRound(), /breaking/);
  assert.deepEqual(["refused", "breaking", "huge", "good"].map(flagsOf), [
    undefined,
    undefined,
    ["\\Seen", "\\Flagged"],
    ["\\Seen"],
  ]);
});
