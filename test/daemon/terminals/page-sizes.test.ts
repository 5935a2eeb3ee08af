// Tests that a terminal's list tells a plan from a letter.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { keys } from "#state/storage/keys.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import { sendSizedJob } from "#test/daemon/state/jobs/sized-jobs.ts";
import { drawPanelHtml } from "./panel-viewer.ts";
import { buildJob, people, priceOf } from "./sample-users.ts";
import { TerminalSimulation } from "./terminal-simulation.ts";

test("a terminal's list names the size of a plan, but not that of a letter or of slides", () => {
  const [number, person] =
    Object.entries(people).find(([, { release }]) => release === "manual") ?? assert.fail();
  const sizes = [
    [210, 297],
    [191, 339],
    [594, 841],
    [900, 1800],
  ] as const;
  const jobs = sizes.map((size, n) => {
    const sent = sendSizedJob({ pages: [size] }).world.get(keys.job("j1" as JobId)) as Job;
    return { ...buildJob(person.id, n + 1), document: sent.document ?? assert.fail() };
  });
  const simulation = new TerminalSimulation();
  simulation.receive({ name: "card", number });
  simulation.receive({ name: "known", id: simulation.lastId, person });
  simulation.receive({ name: "listed", id: simulation.lastId, jobs });
  const request = simulation.asked.at(-1);
  assert.ok(request?.name === "price");
  const prices = request.asks.map((ask) => ({ ...ask, answer: priceOf(100) }));
  simulation.receive({ name: "priced", id: request.id, prices });
  const screen = buildScreen(simulation.session, simulation.now);
  assert.ok(screen.state === "list");
  assert.deepEqual(screen.rows.flatMap(({ pageSizes }) => pageSizes ?? []).sort(), ["90 × 180 cm", "A1"]);
  assert.match(drawPanelHtml(screen, "en"), /· A1 ·/);
});
