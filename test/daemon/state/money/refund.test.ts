// Tests refunds: never more than was charged, never twice, and with the charge's VAT.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CommandId,
  type JobId,
  type PriceName,
  type ReservationId,
  refundCommandId,
  type UserId,
} from "#domain/ids.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { decide } from "#state/decide/index.ts";
import { keys } from "#state/storage/keys.ts";
import { View } from "#state/storage/transaction-view.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

/** Sets up a charge of 0.0999 for three pages, including 20 % VAT. */
function setUpCharge(): { world: World; charge: MoneyRow; asked: Command<"refund"> } {
  const world = createSchool();
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, mono: money(333), color: money(1), sizes: {}, vat: 200 },
  });
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(3)));
  const { id: reservation } = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: box,
  });
  world.must({ name: "settle", by: byBox, reservation, evidence: printedEvidence(3) });
  const charge =
    world.rows.find((row): row is MoneyRow => row.kind === "charge") ?? assert.fail("nothing was charged");
  const command = {
    name: "refund",
    by: operator,
    id: refundCommandId(reservation),
    user: amelie,
    reservation,
    amount: money(999),
    reason: "a stain",
  } as const;
  return { world, charge, asked: command };
}

test("a full refund references its charge and cancels its VAT", () => {
  const { world, charge, asked: command } = setUpCharge();
  assert.deepEqual(world.must(command), { balance: 50_000 });
  const refund = world.rows.at(-1) as MoneyRow;
  assert.deepEqual([refund.kind, refund.corrects, refund.job], ["refund", charge.id, "j1"]);
  assert.deepEqual(charge.vat, { permille: 200, net: 832, amount: 167 });
  assert.deepEqual(refund.vat, { permille: 200, net: -832, amount: -167 });
  assert.deepEqual(world.breaches(), []);
});

test("a repeated refund returns the same result and never pays twice, even with other parameters", () => {
  const { world, asked: command } = setUpCharge();
  const first = world.must({ ...command, amount: money(333) });
  assert.deepEqual(world.must({ ...command, amount: money(333) }), first);
  assert.deepEqual(world.execute(command), refuse("command-conflict"));
  assert.deepEqual(world.execute({ ...command, id: "another-key" as CommandId }), refuse("job-not-possible"));
  const books = [...world.rows];
  for (const { id } of books) world.records.delete(keys.row(id));
  world.records.delete(keys.receipt(refundCommandId(command.reservation)));
  const stamp = { at: world.now, box, order: 0 };
  const later = (command: Command<"refund">) => {
    const view = new View(
      (key) => world.records.get(key) ?? { value: undefined, revision: 0 },
      stamp,
      (act) => books.filter(({ id }) => id.startsWith(`${act}/`)),
    );
    return decide(command, view);
  };
  assert.deepEqual(later({ ...command, amount: money(333) }), first);
  assert.deepEqual(later(command), refuse("command-conflict"));
});

test("a refund refused after a lost response can be requested again with another amount", () => {
  const { world, asked: command } = setUpCharge();
  const stamp = { at: world.now, box, order: 0, again: true };
  const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, stamp);
  assert.partialDeepStrictEqual(decide({ ...command, amount: money(9_990) }, view), {
    refused: "bad-input",
  });
  world.apply(view.writes);
  assert.deepEqual(world.must(command), { balance: 50_000 });
});

test("a refund cannot exceed the charge, go to another user or be for an unknown print", () => {
  const { world, asked: command } = setUpCharge();
  const tooMuch = refuse("bad-input", { field: "amount", detail: "most-money", total: money(999) });
  assert.deepEqual(world.execute({ ...command, amount: money(1000) }), tooMuch);
  assert.deepEqual(
    world.execute({ ...command, amount: money(-1) }),
    refuse("bad-input", { field: "amount", detail: "positive" }),
  );
  const ben = { ...tooMuch, with: { ...tooMuch.with, total: 0 } };
  assert.deepEqual(world.execute({ ...command, user: "u-ben" as UserId }), ben);
  const none = "none" as ReservationId;
  assert.deepEqual(
    world.execute({ ...command, reservation: none, id: refundCommandId(none) }),
    refuse("job-not-possible"),
  );
});

test("a charge with an unverified page count can be confirmed once, recording by whom, and a verified one needs no review", () => {
  const { world } = setUpCharge();
  const approve = { name: "approve-charge", by: operator, job: "j1" as JobId } as const;
  assert.deepEqual(world.execute(approve), refuse("job-not-possible"));
  acceptTestJob(world, jobOf("j2", buildDocumentFacts(3)));
  const { id: reservation } = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j2" as JobId,
    printer: hall,
    settler: box,
  });
  world.must({ name: "settle", by: byBox, reservation, evidence: printedEvidence(undefined) });
  for (const _ of [1, 2]) assert.deepEqual(world.must({ ...approve, job: "j2" as JobId }), { done: true });
  const approvals = world.rows.flatMap((row) =>
    row.kind === "audit" && row.act === "charge approved" ? [[row.by, row.detail]] : [],
  );
  assert.deepEqual(approvals, [[operator, "amelie"]]);
});
