// Tests refunds: never more than was charged, never twice, and with the VAT that was in it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CommandId, refundOf, type ReservationId, type UserId } from "../../../daemon/domain/ids.ts";
import type { JobId, PriceName } from "../../../daemon/domain/ids.ts";
import type { MoneyRow } from "../../../daemon/domain/ledger.ts";
import { money } from "../../../daemon/domain/money.ts";
import { refuse } from "../../../daemon/domain/refusal.ts";
import type { Command } from "../../../daemon/state/commands.ts";
import { decide } from "../../../daemon/state/decide/index.ts";
import { keys } from "../../../daemon/state/keys.ts";
import { View } from "../../../daemon/state/view.ts";
import { amelie, arrive, asAmelie, byBox, facts, hall, jobOf, operator, printed, school } from "./school.ts";
import { box, type World } from "./world.ts";

/** Three pages for 0.0999 with 20 % VAT. */
function charged(): { world: World; charge: MoneyRow; asked: Command<"refund"> } {
  const world = school();
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, mono: money(333), color: money(1), sizes: {}, vat: 200 },
  });
  arrive(world, jobOf("j1", facts(3)));
  const { id: reservation } = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: box,
  });
  world.must({ name: "settle", by: byBox, reservation, evidence: printed(3) });
  const charge =
    world.rows.find((row): row is MoneyRow => row.kind === "charge") ?? assert.fail("nothing was charged");
  const asked = {
    name: "refund",
    by: operator,
    id: refundOf(reservation),
    user: amelie,
    reservation,
    amount: money(999),
    reason: "a stain",
  } as const;
  return { world, charge, asked };
}

test("all of it: the row names the charge, and of both together no VAT is left", () => {
  const { world, charge, asked } = charged();
  assert.deepEqual(world.must(asked), { balance: 50_000 });
  const refund = world.rows.at(-1) as MoneyRow;
  assert.deepEqual([refund.kind, refund.corrects, refund.job], ["refund", charge.id, "j1"]);
  assert.deepEqual(charge.vat, { permille: 200, net: 832, amount: 167 });
  assert.deepEqual(refund.vat, { permille: 200, net: -832, amount: -167 });
  assert.deepEqual(world.breaches(), []);
});

test("once: asked again it answers the same, and another amount, reason or key gives nothing more, also when its row is in the books", () => {
  const { world, asked } = charged();
  const first = world.must({ ...asked, amount: money(333) });
  assert.deepEqual(world.must({ ...asked, amount: money(333) }), first);
  assert.deepEqual(world.execute(asked), refuse("command-conflict"));
  assert.deepEqual(world.execute({ ...asked, id: "another-key" as CommandId }), refuse("job-not-possible"));
  const books = [...world.rows];
  for (const { id } of books) world.records.delete(keys.row(id));
  world.records.delete(keys.receipt(refundOf(asked.reservation)));
  const stamp = { at: world.now, box, order: 0 };
  const later = (command: Command<"refund">) => {
    const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, stamp);
    return decide(command, view, stamp, (act) => books.filter(({ id }) => id.startsWith(`${act}/`)));
  };
  assert.deepEqual(later({ ...asked, amount: money(333) }), first);
  assert.deepEqual(later(asked), refuse("command-conflict"));
});

test("what was refused after its answer was lost can be asked for again, with another amount", () => {
  const { world, asked } = charged();
  const stamp = { at: world.now, box, order: 0, again: true };
  const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, stamp);
  assert.partialDeepStrictEqual(decide({ ...asked, amount: money(9_990) }, view, stamp), {
    refused: "bad-input",
  });
  world.apply(view.writes);
  assert.deepEqual(world.must(asked), { balance: 50_000 });
});

test("no more than was charged, to nobody else, and for no print that was not", () => {
  const { world, asked } = charged();
  const most = refuse("bad-input", { field: "amount", detail: "most-money", total: 999 });
  assert.deepEqual(world.execute({ ...asked, amount: money(1000) }), most);
  assert.deepEqual(
    world.execute({ ...asked, amount: money(-1) }),
    refuse("bad-input", { field: "amount", detail: "positive" }),
  );
  const ben = { ...most, with: { ...most.with, total: 0 } };
  assert.deepEqual(world.execute({ ...asked, user: "u-ben" as UserId }), ben);
  const none = "none" as ReservationId;
  assert.deepEqual(
    world.execute({ ...asked, reservation: none, id: refundOf(none) }),
    refuse("job-not-possible"),
  );
});

test("a charge that nothing proved is found right once, by a row that says who did; one that was proved needs no word", () => {
  const { world } = charged();
  const approve = { name: "approve-charge", by: operator, job: "j1" as JobId } as const;
  assert.deepEqual(world.execute(approve), refuse("job-not-possible"));
  arrive(world, jobOf("j2", facts(3)));
  const { id: reservation } = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j2" as JobId,
    printer: hall,
    settler: box,
  });
  world.must({ name: "settle", by: byBox, reservation, evidence: printed(undefined) });
  for (const _ of [1, 2]) assert.deepEqual(world.must({ ...approve, job: "j2" as JobId }), { done: true });
  const approvals = world.rows.flatMap((row) =>
    row.kind === "audit" && row.act === "charge approved" ? [[row.by, row.detail]] : [],
  );
  assert.deepEqual(approvals, [[operator, "amelie"]]);
});
