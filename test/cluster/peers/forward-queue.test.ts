// Tests the limit on commands that travel to another box at once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ForwardQueue } from "#cluster/peers/forward-queue.ts";
import { AmbiguousOutcome, StoreUnavailable } from "#cluster/store.ts";

function sendMany(queue: ForwardQueue, count: number) {
  const sent: PromiseWithResolvers<number>[] = [];
  const answers = Array.from({ length: count }, () =>
    queue.send(() => {
      const answer = Promise.withResolvers<number>();
      sent.push(answer);
      return answer.promise;
    }),
  );
  return { sent, answers };
}

test("of many commands 16 travel at once, and the others follow in their order", async () => {
  const { sent, answers } = sendMany(new ForwardQueue(), 40);
  for (let n = 0; n < answers.length; n++) {
    assert.equal(sent.length, Math.min(n + 16, 40));
    sent[n]?.resolve(n);
    assert.equal(await answers[n], n);
    await new Promise(setImmediate);
  }
});

test("when a command gets no answer, those that wait fail unsent, and later ones travel again", async () => {
  const queue = new ForwardQueue();
  const { sent, answers } = sendMany(queue, 20);
  for (const { reject } of sent) reject(new AmbiguousOutcome("no answer"));
  const unsent = (await Promise.allSettled(answers)).filter(
    (each) => each.status === "rejected" && each.reason instanceof StoreUnavailable,
  );
  assert.deepEqual([sent.length, unsent.length, sendMany(queue, 20).sent.length], [16, 4, 16]);
});
