// Tests which prints an approval covers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nobody } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import {
  type ApprovalTerms,
  approvedAt,
  coversTerms,
  isSameApprover,
  type PrintApproval,
} from "#domain/limits/print-approval.ts";
import { money } from "#domain/money/money.ts";
import { amelie } from "#test/daemon/state/school.ts";
import { partial } from "#test/fakes/partial.ts";

const ticket: Ticket = { copies: 1, sides: "one-sided", color: "color", numberUp: 1 };
const asked: ApprovalTerms = {
  owner: amelie,
  document: "essay",
  ticket,
  impressions: 10,
  impressionsColor: 4,
  price: money(500),
  purse: "credit",
};

test("an approval covers the same print with no more pages or cost, and no other", () => {
  const { copies, ...options } = ticket;
  for (const change of [
    {},
    { price: money(499) },
    { impressions: 9 },
    { impressionsColor: 3 },
    { ticket: { ...options, copies } },
  ])
    assert.ok(coversTerms(asked, { ...asked, ...change }), JSON.stringify(change));
  for (const change of [
    { price: money(501) },
    { impressions: 11 },
    { impressionsColor: 5 },
    { owner: nobody },
    { document: "poster" },
    { purse: "establishment" },
    { ticket: { ...ticket, copies: 2 } },
  ] as const)
    assert.ok(!coversTerms(asked, { ...asked, ...change }), JSON.stringify(change));
});

test("a job is approved at its last yes, once every request has one", () => {
  const answer = (state: PrintApproval["state"], at: number): PrintApproval =>
    partial<PrintApproval>({ state, at });
  assert.equal(approvedAt([]), undefined);
  for (const [state, at] of [
    ["approved", 7],
    ["asked", undefined],
    ["declined", undefined],
  ] as const)
    assert.equal(approvedAt([answer("approved", 7), answer(state, 3)]), at);
});

test("two approvers are the same only if kind and name agree", () => {
  for (const [kind, name, isSame] of [
    ["person", "ann", true],
    ["group", "ann", false],
    ["person", "bob", false],
  ] as const)
    assert.equal(isSameApprover({ kind: "person", name: "ann" }, { kind, name }), isSame);
});
