// Tests the rule that asks somebody else: who may answer, what a yes holds for, and who is notified.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, OrderId, PriceName, UserId } from "#domain/ids.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Approver } from "#domain/limits/print-approval.ts";
import { withMonochrome } from "#domain/limits/print-rule.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { Command } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import { messageSentence } from "#words/messages.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  operator as by,
  createSchool,
  hall,
  jobOf,
} from "../school.ts";
import { listMailOrders, mustStore } from "../stored-world.ts";
import { box, type World } from "../world.ts";

const job = "j1" as JobId;
const idOf = (login: string): UserId => `u-${login}` as UserId;
const martin: Approver = { kind: "person", name: "martin" };
const teachers: Approver = { kind: "group", name: "teachers" };

const setApprovers = (world: World, ...approvers: readonly Approver[]) =>
  world.execute({
    name: "set-rules",
    by,
    zone: "UTC",
    rules: approvers.map((approver, n) => ({
      id: `r${n}`,
      when: { color: true },
      action: { do: "approve", approver },
    })),
  });

/** Amélie has sent two colour pages, at 0.20 each. Martin and Rose are teachers, Hugo is not. */
function setUp(...approvers: readonly Approver[]): World {
  const world = createSchool();
  const capabilities = {
    makeModel: "x",
    formats: ["application/pdf"],
    color: true,
    duplex: true,
    copies: 999,
    media: [],
    askedAt: 0,
    colorModes: ["auto", "color", "monochrome"],
  };
  world.must({ name: "report-printer", by, printer: hall, capabilities });
  for (const login of ["martin", "rose", "hugo"]) {
    const user = idOf(login);
    world.must({ name: "add-user", by, user, login, displayName: login.toUpperCase(), limited: true });
    const groups = login === "hugo" ? [] : ["teachers"];
    world.must({ name: "change-user", by, user, change: { groups, email: `${login}@school.example` } });
  }
  assert.ok(!isRefusal(setApprovers(world, ...approvers)));
  return acceptTestJob(world, jobOf(job, buildDocumentFacts(0, 2)));
}

const codeOf = (outcome: unknown): string => (isRefusal(outcome) ? outcome.refused : "done");
const release = (world: World, more: Partial<Command<"reserve">> = {}): string =>
  codeOf(world.execute({ name: "reserve", by: asAmelie, job, printer: hall, settler: box, ...more }));
const ask = (world: World, more: Partial<Command<"request-print-approval">> = {}): string =>
  codeOf(
    world.execute({
      name: "request-print-approval",
      by: asAmelie,
      job,
      printer: hall,
      candidates: [],
      ...more,
    }),
  );
const answer = (world: World, login: string, more: Partial<Command<"answer-print-approval">> = {}): string =>
  codeOf(
    world.execute({
      name: "answer-print-approval",
      by: { kind: "user", name: login },
      user: idOf(login),
      job,
      number: 1,
      approves: true,
      ...more,
    }),
  );

const wordMessage = (message: Message): string => messageSentence("en", message, "EUR", message.title ?? "");
const listMails = (world: World): readonly (readonly string[])[] =>
  listMailOrders(world).flatMap((order) =>
    order.kind === "message" ? [[order.user, wordMessage(order.message)]] : [],
  );
const listMessages = (world: World): readonly string[] =>
  ((world.get(keys.messages(amelie)) ?? []) as Message[]).map(wordMessage);

test("a colour print waits for approval by a teacher, who gets one mail that omits the job's title", () => {
  const world = setUp(martin);
  assert.equal(release(world), "rule-approval-needed");
  assert.deepEqual(
    [ask(world), ask(world), release(world, { by })],
    ["done", "done", "rule-approval-awaited"],
  );
  assert.deepEqual(listMails(world), [
    ["u-martin", "Amélie asks to print 2 pages with colour, at most €0.40."],
  ]);
  assert.equal(answer(world, "martin", { reason: "Nice poster" }), "done");
  assert.deepEqual(listMessages(world), ["MARTIN approved “title of j1”. Message: Nice poster"]);
  assert.partialDeepStrictEqual(world.rows.at(-1), {
    act: "print approved",
    by: { name: "martin" },
    detail: "amelie",
    reason: "Nice poster",
  });
  assert.equal(release(world), "done");
  assert.deepEqual(world.breaches(), []);
});

test("a rejected colour print stays rejected, but needs no approval in black", () => {
  const world = setUp(martin);
  ask(world);
  answer(world, "martin", { approves: false });
  assert.deepEqual(listMessages(world), ["MARTIN declined “title of j1”."]);
  assert.deepEqual(
    [release(world), ask(world), answer(world, "martin")],
    ["rule-approval-declined", "rule-approval-declined", "rule-approval-over"],
  );
  assert.equal(release(world, { ticket: withMonochrome(plainTicket) }), "done");
});

test("a print approval covers a lower price, but not more copies, a higher price or another owner", () => {
  const world = setUp(martin);
  ask(world);
  answer(world, "martin");
  const setPrice = (color: number): void =>
    void world.must({
      name: "set-price",
      by,
      profile: { name: "default" as PriceName, color: money(color) },
    });
  assert.equal(release(world, { ticket: { ...plainTicket, copies: 2 } }), "rule-approval-needed");
  setPrice(2_100);
  assert.equal(release(world), "rule-approval-needed");
  setPrice(1_000);
  world.must({ name: "change-user", by, user: idOf("hugo"), change: { limited: false } });
  world.must({ name: "assign-job", by, job, user: idOf("hugo"), reason: "his" });
  assert.equal(release(world, { by }), "rule-approval-needed");
  world.must({ name: "assign-job", by, job, user: amelie, reason: "hers" });
  assert.equal(release(world), "done");
});

test("an approval does not apply to a job that changed after the approver saw it", () => {
  const world = setUp(martin);
  ask(world);
  const ticket = { ...plainTicket, copies: 9 };
  assert.equal(
    ask(world, { ticket, by }),
    "account-authorization-failed",
    "only the owner changes the ticket",
  );
  ask(world, { ticket });
  assert.equal((world.get(keys.job(job)) as Job).ticket.copies, 9);
  assert.deepEqual(
    [answer(world, "martin"), release(world)],
    ["rule-approval-over", "rule-approval-awaited"],
  );
  assert.deepEqual([answer(world, "martin", { number: 2 }), release(world)], ["done", "done"]);
});

test("approval can be requested at most ten times for one job", () => {
  const world = setUp(martin);
  const asked = Array.from({ length: 11 }, (_, n) =>
    ask(world, { ticket: { ...plainTicket, copies: n + 1 } }),
  );
  assert.deepEqual(asked.slice(9), ["done", "rule-approval-declined"]);
});

test("any member of the approver group can decide, but not the owner, an outsider or an impersonator", () => {
  const world = setUp(teachers);
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["teachers"] } });
  assert.equal(ask(world, { candidates: [amelie, idOf("hugo")] }), "rule-approver-missing");
  ask(world, { candidates: [amelie, idOf("hugo"), idOf("martin")] });
  assert.deepEqual(
    listMails(world).map(([to]) => to),
    ["u-martin"],
  );
  assert.deepEqual(
    [answer(world, "amelie"), answer(world, "hugo"), answer(world, "rose", { by })],
    Array(3).fill("account-authorization-failed"),
  );
  assert.deepEqual([answer(world, "rose"), answer(world, "martin")], ["done", "rule-approval-over"]);
});

test("two approval rules need two approvals, and a deleted rule needs none", () => {
  const world = setUp(martin, { kind: "person", name: "rose" });
  ask(world);
  assert.deepEqual([answer(world, "martin"), release(world)], ["done", "rule-approval-awaited"]);
  setApprovers(world, martin);
  assert.deepEqual(
    [answer(world, "rose", { number: 2 }), release(world)],
    ["account-authorization-failed", "done"],
  );
});

test("the approver is the class's head, else the department's, and never the job's owner", () => {
  const world = setUp({ kind: "class-head" });
  const setHead = (kind: "group" | "department", name: string, manager: UserId): void =>
    void world.must({ name: "set-unit", by, unit: { kind, name, manager } });
  const whoIsAsked = (): unknown => {
    const refusal = world.execute({ name: "reserve", by, job, printer: hall, settler: box });
    return isRefusal(refusal) && (refusal.with?.["manager"] ?? refusal.refused);
  };
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["6A"], department: "Collège" } });
  setHead("department", "Collège", amelie);
  assert.equal(whoIsAsked(), "rule-approver-missing");
  setHead("department", "Collège", idOf("rose"));
  assert.equal(whoIsAsked(), "ROSE");
  setHead("group", "6A", idOf("martin"));
  assert.equal(whoIsAsked(), "MARTIN");
  setApprovers(world, { kind: "department-head" });
  assert.equal(whoIsAsked(), "ROSE");
});

test("the head of a user's thousandth group can still approve their print", () => {
  const world = setUp({ kind: "class-head" });
  const groups = Array.from({ length: 1_000 }, (_, n) => `group-${n}`);
  world.must({ name: "change-user", by, user: amelie, change: { groups } });
  world.must({ name: "set-unit", by, unit: { kind: "group", name: "group-999", manager: idOf("martin") } });
  mustStore(world, { name: "request-print-approval", by: asAmelie, job, printer: hall, candidates: [] });
  assert.equal(answer(world, "martin"), "done");
  mustStore(world, { name: "reserve", by, job, printer: hall, settler: box });
});

test("a print-room order cannot bypass a print approval", () => {
  const world = setUp(martin);
  world.must({ name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } });
  const order = (copies: number): string =>
    codeOf(
      world.execute({
        name: "place-order",
        by: asAmelie,
        user: amelie,
        order: "o1" as OrderId,
        job,
        wish: { copies },
      }),
    );
  assert.equal(order(1), "rule-approval-needed");
  ask(world);
  answer(world, "martin");
  assert.deepEqual([order(30), order(1)], ["rule-approval-needed", "done"]);
});

test("a print rule requiring approval is refused if it names no approver", () => {
  const world = setUp();
  assert.equal(codeOf(setApprovers(world, { kind: "person", name: "nobody" })), "no-such-thing");
});

test("an approver cannot answer while the rule that names them is switched off", () => {
  const world = setUp(martin);
  ask(world);
  const rule = { id: "r0", when: { color: true }, action: { do: "approve", approver: martin } } as const;
  world.must({ name: "set-rules", by, zone: "UTC", rules: [{ ...rule, off: true }] });
  assert.equal(answer(world, "martin"), "account-authorization-failed");
  setApprovers(world, martin);
  assert.equal(answer(world, "martin"), "done");
});
