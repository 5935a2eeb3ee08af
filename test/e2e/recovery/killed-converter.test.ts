// Kills the process that is to draw a print's sides, as the kernel does when memory runs out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { listProcessTree } from "#test/daemon/printing/documents/inspect/inspection-fixture.ts";
import { flatTree, pdfBytes } from "#test/fixtures/pdf-bytes.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { printJob, until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  startHallInOwnProcess,
  tapCard,
  waitForEndedJobs,
  waitForScreen,
} from "../support/hall.ts";

const pages = 6;

test("a print whose converter is killed twice stays held for free and says why; killed once, it prints", {
  skip: leaveForRest(),
}, async (t) => {
  const { box, printer } = await startHallInOwnProcess(t, { printer: { formats: ["image/pwg-raster"] } });
  const killed = new Set<number>();
  const isNew = ({ pid, command }: { pid: number; command: string }): boolean =>
    /^\S*node --permission/.test(command) && !killed.has(pid);
  const findInspector = async (): Promise<number> =>
    (await until("an inspector", async () => listProcessTree(box.pid).find(isNew))).pid;
  const kill = (pid: number): void => {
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
  // The idle inspector is paused, or it would draw the sides before it is killed. The next is killed while it starts.
  process.kill(await findInspector(), "SIGSTOP");
  await press("1##");
  await waitForScreen(box, /Printing|Impression/);
  // The first kill does not count if it comes before the print has taken that inspector.
  await until("two lost inspectors", async () => {
    const found = listProcessTree(box.pid).find(isNew);
    if (found) kill(found.pid);
    return box.log().split("inspector lost amid a document").length > 2 || undefined;
  });
  await waitForScreen(box, /memory|mémoire/);
  assert.deepEqual([printer.paper.length, await readBalance()], [0, 50_000]);

  const release = { params: { job: id }, body: { printer: "hall" }, once: "second-release" };
  await Promise.all([
    box.client.call("POST /api/v1/jobs/{job}/release", release),
    findInspector().then(kill),
  ]);
  await waitForEndedJobs(box, 1);
  assert.deepEqual([printer.paper.length, await readBalance()], [pages, 50_000 - pages * 500]);
});
