// Tests what becomes of the rows that a box booked on the other side of a takeover, and of its documents.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxRecord } from "#domain/boxes/box.ts";
import { type BoxId, type CommandId, userAccount } from "#domain/ids.ts";
import { describeLostRow } from "#domain/money/lost-row.ts";
import { money } from "#domain/money/money.ts";
import type { TillState } from "#domain/money/till.ts";
import { keys } from "#state/storage/keys.ts";
import { suspenseBalanceOf } from "../money/suspense-rows.ts";
import { acceptTestJob, amelie, operator as by, byBox, createSchool, desk } from "../school.ts";
import { box, type World } from "../world.ts";

function createSide(): World {
  const world = createSchool(money(0));
  world.must({ name: "set-till", by, till: desk });
  world.must({ name: "open-till", by, id: "opening" as CommandId, till: desk.name, float: money(0) });
  pay(world, "on-both-sides", 500);
  return world;
}

const pay = (world: World, id: string, amount: number) =>
  world.must({
    name: "top-up",
    by,
    id: id as CommandId,
    user: amelie,
    amount: money(amount),
    reason: "desk",
    till: { name: desk.name, form: "cash" },
  });

test("the owner of a document that is lost with its box is told to send it again", () => {
  const world = acceptTestJob(createSchool());
  const [{ id, spoolBox } = assert.fail()] = world.scan("/q/job/");
  const survivor = "survivor" as BoxId;
  world.must({ name: "remove-box", by, box: spoolBox, reason: "flooded" });
  world.from = survivor;
  world.must({ name: "cancel-job", by: { kind: "box", name: survivor }, job: id, reason: "flooded" });
  const [messages = []] = world.scan("/q/message/");
  assert.deepEqual(
    messages.map(({ event, facts }) => [event, facts]),
    [["expired", { boxLost: 1 }]],
  );
});

test("a lost payment waits in its till's cash book, any other row is named, and each is listed once", () => {
  const [former, present] = [createSide(), createSide()];
  const { receipt } = pay(former, "unseen", 20_000);
  former.must({
    name: "adjust",
    by,
    id: "key" as CommandId,
    user: amelie,
    amount: money(-300),
    reason: "key",
  });
  const rows = former.rows.flatMap(describeLostRow);
  for (const _ of ["by the survivor", "by the box itself"])
    present.must({ name: "list-lost-rows", by: byBox, box, rows });

  const held = [...present.scan("/q/held-payment/")];
  assert.deepEqual(
    held.map((payment) => [payment.amount, payment.receipt]),
    [[20_000, receipt]],
  );
  assert.equal(suspenseBalanceOf(present.rows), 20_000);
  assert.equal((present.get(keys.tillState(desk.name)) as TillState).held.cash, 20_500);
  assert.deepEqual(
    present.rows.flatMap((row) =>
      row.kind === "audit" && row.act === "entry lost" ? [row.subject, row.changes] : [],
    ),
    ["amelie", [{ field: "amount", after: -300 }]],
  );
  assert.equal((present.get(keys.box(box)) as BoxRecord).lostRows?.n, 2);
  assert.equal((present.get(keys.account(userAccount(amelie))) as { balance: number }).balance, 500);
  assert.deepEqual(present.breaches(), []);
});
