// Kills a box's Ghostscript amid a print, as the kernel does when memory runs out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { listProcessTree } from "#test/daemon/printing/documents/inspect/inspection-fixture.ts";
import { flatTree, pdfBytes } from "#test/fixtures/pdf-bytes.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob, until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  startHallInOwnProcess,
  tapCard,
  waitForEndedJobs,
  waitForScreen,
} from "../support/hall.ts";

/** Enough for the test to find Ghostscript at work. */
const pages = 60;

test("a print whose converter is killed twice stays held for free and says why; killed once, it prints", {
  skip: needs("gs"),
}, async (t) => {
  const { box, printer } = await startHallInOwnProcess(t, { printer: { formats: ["image/pwg-raster"] } });
  const killed = new Set<number>();
  const killGhostscript = async (): Promise<void> => {
    const { pid } = await until("Ghostscript", async () =>
      listProcessTree(box.pid).find(({ pid, command }) => /^\S*\/gs /.test(command) && !killed.has(pid)),
    );
    killed.add(pid);
    process.kill(pid, "SIGKILL");
  };
  const press = (keys: string) =>
    box.client.call("POST /api/v1/terminals/{terminal}/keys", {
      params: { terminal: "hall" },
      body: { keys },
    });
  const readBalance = async () =>
    (await box.client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } })).balance;
  await printJob(box.ready.ipp, pdfBytes({ objects: flatTree(Array(pages).fill("100 100 200 20 re f")) }));
  const { id } = await until("the price", async () => (await fetchHeldJobs(box)).find(({ price }) => price));

  await tapCard(box, "C0FFEE");
  await Promise.all([press("1##"), killGhostscript().then(killGhostscript)]);
  await waitForScreen(box, /memory|mémoire/);
  assert.deepEqual([printer.paper.length, await readBalance()], [0, 50_000]);

  const release = { params: { job: id }, body: { printer: "hall" }, once: "second-release" };
  await Promise.all([box.client.call("POST /api/v1/jobs/{job}/release", release), killGhostscript()]);
  await waitForEndedJobs(box, 1);
  assert.deepEqual([printer.paper.length, await readBalance()], [pages, 50_000 - pages * 500]);
});
