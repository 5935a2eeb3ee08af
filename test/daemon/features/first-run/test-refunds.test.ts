// Tests that the box refunds the first run's test print, and nothing that its owner made of it.
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import type { StartupCore } from "#core.ts";
import type { JobId, OrderId, PrinterName, UserId } from "#domain/ids.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import { openTestRefunds } from "#features/first-run/test-refunds.ts";
import { startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { printedEvidence } from "#test/daemon/state/school.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";
import { untilEqual } from "#test/runner/deadline.ts";

const by = { kind: "operator", name: "cli" } as const;

test("a test print is refunded, unless it was printed in more copies or as an order", async (t) => {
  await using it = await startFurnishedApi();
  const { world, deps } = it.box;
  const data = await mkdtemp(join(tmpdir(), "quoin-test-refunds-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  const clock = new ManualClock();
  const shutdown = partial<StartupCore["shutdown"]>({ add: () => undefined });
  const note = await openTestRefunds({ ...deps, data, clock, shutdown } as unknown as StartupCore);
  const user = deps.accounting.query({ name: "user-by-login", login: "ann" })?.id as UserId;
  const print = async (job: JobId): Promise<void> => {
    await note({ job, reason: "Test page", by });
    const printer = "hall" as PrinterName;
    const { id, quote } = world.must({ name: "reserve", by, job, printer, settler: deps.box });
    const evidence = printedEvidence(quote.impressions);
    await deps.accounting.execute({ name: "settle", by, reservation: id, evidence });
  };
  const plain = it.box.hold("plain", user).id;
  await print(plain);
  const enlarged = it.box.hold("enlarged", user).id;
  world.must({ name: "change-job", by, job: enlarged, ticket: { ...plainTicket, copies: 4 } });
  await print(enlarged);
  const ordered = it.box.hold("ordered", user).id;
  const order = { by, user, order: "o1" as OrderId };
  world.must({ name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } });
  world.must({ name: "place-order", ...order, job: ordered, wish: { copies: 1 } });
  world.must({ name: "quote-order", ...order, price: money(1_000) });
  world.must({ name: "answer-order", ...order, price: money(1_000) });
  await print(ordered);

  clock.advance(2_000);
  await untilEqual("the noted prints", () => readFile(join(data, "test-prints.json"), "utf8"), "[]");
  const jobsOf = (kind: string) =>
    world.rows.flatMap((row) => (row.kind === kind && "job" in row ? row.job : []));
  assert.deepEqual([jobsOf("charge"), jobsOf("refund")], [[plain, enlarged, ordered], [plain]]);
});

test("a refused refund of a test print is tried again only after an outage", async (t) => {
  await using it = await startFurnishedApi();
  const { world, deps } = it.box;
  const data = await mkdtemp(join(tmpdir(), "quoin-test-refunds-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  const clock = new ManualClock();
  const refusals = [refuse("box-cut-off"), refuse("account-closed")];
  const accounting = { execute: async () => refusals.shift() };
  const core = { ...deps, data, clock, accounting, shutdown: { add: () => undefined } };
  const note = await openTestRefunds(core as unknown as StartupCore);
  const user = deps.accounting.query({ name: "user-by-login", login: "ann" })?.id as UserId;
  const job = it.box.hold("plain", user).id;
  const { id } = world.must({ name: "reserve", by, job, printer: "hall" as PrinterName, settler: deps.box });
  await deps.accounting.execute({ name: "settle", by, reservation: id, evidence: printedEvidence(3) });
  await note({ job, reason: "Test page", by });
  const readAfterPass = (): Promise<string> => {
    clock.advance(1_000);
    return readFile(join(data, "test-prints.json"), "utf8");
  };
  await untilEqual("the noted prints", readAfterPass, "[]");
  assert.deepEqual(refusals, []);
});
