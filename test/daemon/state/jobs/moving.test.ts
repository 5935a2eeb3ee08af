// Tests moving held jobs to another owner or queue, removing unused records, and conflicting edits.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, PriceName, PrinterName, QueueName, TerminalName, UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import {
  amelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  pages,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

const bob = "u-bob" as UserId;

function withBob(credit: number): World {
  const world = createSchool();
  world.must({ name: "add-user", by: operator, user: bob, login: "bob", displayName: "Bob", limited: true });
  if (credit > 0)
    world.must({
      name: "top-up",
      by: operator,
      id: "c-bob" as CommandId,
      user: bob,
      amount: money(credit),
      reason: "cash",
    });
  return world;
}

const balanceOf = (world: World, user: string): unknown =>
  (world.get(`/q/account/user.${user}`) as { balance: number }).balance;

test("a reassigned job is charged to its new owner, and the reason is logged", () => {
  const world = withBob(10_000);
  const job = world.must({
    name: "accept-job",
    by: byBox,
    job: jobOf("j-1", buildDocumentFacts(3), "proven"),
  });
  assert.equal(
    (
      world.execute({ name: "assign-job", by: operator, job: job.id, user: bob, reason: " " }) as {
        refused?: string;
      }
    ).refused,
    "bad-input",
  );
  const given = world.must({
    name: "assign-job",
    by: operator,
    job: job.id,
    user: bob,
    reason: "her handout",
  });
  assert.deepEqual(
    [given.sender.user, given.sender.strength],
    [bob, "named"],
    "who got it has not sent it: it prints for nobody by itself",
  );
  assert.equal(given.sender.notOwnersAddress, true, "the computer that sent it has no say any more");
  const row = world.rows.at(-1);
  assert.ok(row?.kind === "audit");
  assert.deepEqual(
    [row.act, row.subject, row.detail, row.reason],
    ["job assigned", "1 to bob", "from amelie", "her handout"],
  );
  const asAmelie = { kind: "user", name: "amelie" } as const;
  const before = world.execute({ name: "reserve", by: asAmelie, job: job.id, printer: hall, settler: box });
  assert.ok(isRefusal(before) && before.refused === "account-authorization-failed", "it is hers no more");
  const reserved = world.must({
    name: "reserve",
    by: { kind: "user", name: "bob" },
    job: job.id,
    printer: hall,
    settler: box,
  });
  assert.equal(
    (
      world.execute({ name: "assign-job", by: operator, job: job.id, user: amelie, reason: "late" }) as {
        refused?: string;
      }
    ).refused,
    "job-not-possible",
  );
  world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence: printedEvidence(3) });
  assert.deepEqual([balanceOf(world, amelie), balanceOf(world, bob)], [50_000, 8_500]);
  assert.deepEqual(world.breaches(), []);
});

test("in a cluster, the audit log names the box that issued a job's number", () => {
  const world = withBob(0);
  const job = world.must({
    name: "accept-job",
    by: byBox,
    job: jobOf("j-1", buildDocumentFacts(3), "proven"),
  });
  const subjects = ["north", "quoin"].map((name) => {
    world.apply(new Map([[keys.box(box), { id: box, name, role: "voter" }]]));
    world.must({
      name: "assign-job",
      by: operator,
      job: job.id,
      user: name === "north" ? bob : amelie,
      reason: "hers",
    });
    const row = world.rows.at(-1);
    return row?.kind === "audit" && row.subject;
  });
  assert.deepEqual(subjects, ["1@north to bob", "1@quoin-box1 to amelie"]);
});

test("a reassigned job stays held if its new owner cannot pay, and cannot go to a former user", () => {
  const world = withBob(0);
  const job = world.must({
    name: "accept-job",
    by: byBox,
    job: jobOf("j-1", buildDocumentFacts(3), "proven"),
  });
  world.must({ name: "assign-job", by: operator, job: job.id, user: bob, reason: "his" });
  const short = world.execute({ name: "reserve", by: operator, job: job.id, printer: hall, settler: box });
  assert.ok(isRefusal(short) && short.refused === "account-limit-reached");
  world.must({ name: "assign-job", by: operator, job: job.id, user: amelie, reason: "undone" });
  world.must({ name: "close-user", by: operator, user: bob, jobs: [], reason: "left" });
  const closed = world.execute({ name: "assign-job", by: operator, job: job.id, user: bob, reason: "his" });
  assert.ok(isRefusal(closed) && closed.refused === "account-closed");
  assert.deepEqual(world.breaches(), []);
});

test("a job moved to another queue uses its printers and prices, and cannot move to an uncharged queue", () => {
  const world = createSchool();
  const lab = "lab" as PrinterName;
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "dear" as PriceName, mono: money(1_000), color: money(4_000), sizes: {} },
  });
  world.must({
    name: "set-printer",
    by: operator,
    printer: lab,
    uri: "folder:/paper/lab",
    price: "dear" as PriceName,
  });
  for (const [queue, mode] of [
    ["labs", "pull"],
    ["free", "tracked"],
  ] as const)
    world.must({
      name: "set-queue",
      by: operator,
      makeDefault: false,
      queue: { name: queue as QueueName, mode, printers: [lab] },
    });
  const job = world.must({
    name: "accept-job",
    by: byBox,
    job: jobOf("j-1", buildDocumentFacts(3), "proven"),
  });
  const free = world.execute({ name: "move-job", by: operator, job: job.id, queue: "free" as QueueName });
  assert.ok(isRefusal(free) && free.refused === "job-not-possible");
  world.must({ name: "move-job", by: operator, job: job.id, queue: "labs" as QueueName });
  const old = world.execute({ name: "reserve", by: operator, job: job.id, printer: hall, settler: box });
  assert.ok(isRefusal(old) && old.refused === "printer-not-compatible");
  assert.equal(
    world.must({ name: "reserve", by: operator, job: job.id, printer: lab, settler: box }).quote.total,
    3_000,
  );
  const unclaimed = world.must({
    name: "accept-job",
    by: byBox,
    job: {
      ...jobOf("j-2", buildDocumentFacts(1), "none"),
      sender: { strength: "none", named: "x", address: "192.0.2.9" },
    } as Job,
  });
  const nobodys = world.execute({
    name: "move-job",
    by: operator,
    job: unclaimed.id,
    queue: "labs" as QueueName,
  });
  assert.ok(isRefusal(nobodys), "nobody's job is assigned first");
});

test("deleting a price profile is refused while a printer uses it, and deleting a terminal unpairs its touch screens", () => {
  const world = createSchool();
  const remove = {
    name: "remove-price",
    by: operator,
    price: "default" as PriceName,
  } as const;
  const used = world.execute(remove);
  assert.ok(isRefusal(used) && used.refused === "still-in-use");
  assert.equal(used.with?.["name"], "hall");
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "other" as PriceName, mono: money(1), color: money(1), sizes: {} },
  });
  world.must({
    name: "set-printer",
    by: operator,
    printer: hall,
    uri: "folder:/paper/hall",
    price: "other" as PriceName,
  });
  world.must(remove);
  const terminal = "hall" as TerminalName;
  world.must({ name: "set-terminal", by: operator, terminal: { name: terminal, printers: [hall] } });
  world.must({ name: "add-screen", by: operator, terminal, hash: "h-1" });
  world.must({ name: "remove-terminal", by: operator, terminal });
  assert.deepEqual(
    [world.get(keys.terminal(terminal)), world.get(keys.screen("h-1"))],
    [undefined, undefined],
  );
});

test("saving a printer, price, user or queue is refused if somebody else changed it since it was read", () => {
  const world = createSchool();
  const uri = "folder:/paper/hall";
  const set = (comment: string, version: number) =>
    world.execute({ name: "set-printer", by: operator, printer: hall, uri, comment, version });
  assert.ok(!isRefusal(set("first", 1)));
  const second = set("second", 1);
  assert.ok(isRefusal(second) && second.refused === "changed-meanwhile");
  assert.ok(!isRefusal(set("second", 2)), "who has seen it may");
  assert.ok(isRefusal(set("new", 0)), "a new one of a name that is there already");
  const price = { name: "default" as PriceName, sizes: {}, mono: money(100) };
  assert.ok(isRefusal(world.execute({ name: "set-price", by: operator, profile: price, version: 7 })));
  assert.ok(
    isRefusal(
      world.execute({ name: "change-user", by: operator, user: amelie, change: { name: "A" }, version: 2 }),
    ),
  );
  assert.equal(
    world.must({ name: "change-user", by: operator, user: amelie, change: { department: "3B" }, version: 1 })
      .department,
    "3B",
  );
  assert.equal(
    world.must({ name: "change-user", by: operator, user: amelie, change: { department: "" }, version: 2 })
      .department,
    undefined,
  );
  const queue = { name: pages, mode: "pull", printers: [hall] } as const;
  assert.ok(
    isRefusal(world.execute({ name: "set-queue", by: operator, queue, makeDefault: false, version: 9 })),
  );
  const terminal = { name: "hall" as TerminalName, printers: [hall] };
  assert.ok(isRefusal(world.execute({ name: "set-terminal", by: operator, terminal, version: 1 })));
});
