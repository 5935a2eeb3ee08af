// Tests redirecting a print server's queues so that they print through the box. No queue must be lost if the
// box stops during the redirection.
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { listCupsQueues } from "#features/print-servers/cups-queues.ts";
import type { CupsCall } from "#features/print-servers/cups-socket.ts";
import {
  type BoxQueues,
  type RedirectDeps,
  redirectQueues,
  restoreQueues,
} from "#features/print-servers/redirect.ts";
import { RedirectRecord } from "#features/print-servers/redirect-record.ts";
import { group, nameValue, textOf, uri } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { systemClock } from "#runtime/clock.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { Fault } from "#runtime/faults.ts";

/** A minimal fake CUPS server with three queues. */
function printServer() {
  const devices = new Map(["a", "b", "c"].map((name) => [name, `ipp://printer.example/${name}`]));
  const call: CupsCall = async (_operation, attributes, changed) => {
    const [, name = ""] =
      /\/printers\/(\w+)$/.exec(
        textOf({ tag: tags.operation, attributes: [...attributes] }, "printer-uri") ?? "",
      ) ?? [];
    const device = textOf(changed, "device-uri");
    if (device !== undefined) devices.set(name, device);
    return [...devices].map(([queue, to]) =>
      group(tags.printer, [nameValue("printer-name", queue), uri("device-uri", to)]),
    );
  };
  return { call, devices };
}

/** A fake box that answers the first `requests` requests and then fails. */
function boxFor(requests: number, queues: readonly string[] = []): BoxQueues {
  const answer = async (): Promise<void> => {
    if (requests-- <= 0) throw new Fault("not-running", "gone", { retry: "later" });
  };
  return {
    printers: [],
    queues,
    addPrinter: () => answer().then(() => ["application/pdf"]),
    addQueue: (name) => answer().then(() => `ipp://box.example/ipp/print/${name}`),
    inspect: () => assert.fail("no driver has written anything"),
    formatsAt: async () => ["application/pdf"],
    removeQueue: answer,
    removePrinter: answer,
  };
}

test("an interrupted redirection of CUPS queues can be resumed and fully undone", async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-redirect-"));
  t.after(() => rm(directory, { recursive: true }));
  const { call, devices } = printServer();
  const before = [...devices];
  await writeFile(
    join(directory, "printers.conf"),
    before.map(([name, device]) => `<Printer ${name}>\nDeviceURI ${device}\n</Printer>\n`).join(""),
  );
  const deps = async (): Promise<RedirectDeps> => ({
    cups: call,
    directory,
    clock: systemClock,
    record: await RedirectRecord.open(directory),
    driverChanges: { replace: async () => false, restore: async () => undefined },
    drivers: { tryOut: async () => ({ writes: "none" }), close: async () => undefined },
  });
  const redirected = async (box: BoxQueues) => {
    const now = await deps();
    return redirectQueues(now, box, await listCupsQueues(call, directory), { prefix: "", now: true });
  };

  const first = await redirected(boxFor(4));
  const whys = first.map((queue) => ("why" in queue ? queue.why : "done"));
  assert.ok(whys.includes("box-silent"), String(whys));
  for (const [i, [name, device]] of before.entries())
    if (whys[i] !== "done") assert.equal(devices.get(name), device);

  const again = await redirected(boxFor(100, ["a", "b", "c"]));
  assert.deepEqual(
    again.map((queue) => "to" in queue),
    [true, true, true],
  );
  const silent = await restoreQueues(await deps(), boxFor(0), ["a", "b", "c"], { now: true });
  assert.deepEqual(
    [silent.map((queue) => "emptied" in queue && queue.emptied), [...devices]],
    [[false, false, false], before],
  );
  const cleaned = await restoreQueues(await deps(), boxFor(100), [...(await deps()).record.queues.keys()], {
    now: true,
  });
  assert.deepEqual([cleaned.length, (await deps()).record.queues.size], [3, 0]);
});

test("a CUPS queue interrupted during a driver change holds its jobs until it is restored", async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-redirect-"));
  t.after(() => rm(directory, { recursive: true }));
  const { call, devices } = printServer();
  const before = devices.get("a");
  await writeFile(join(directory, "printers.conf"), `<Printer a>\nDeviceURI ${before}\n</Printer>\n`);
  const steps: string[] = [];
  const deps = async (): Promise<RedirectDeps> => ({
    directory,
    clock: systemClock,
    record: await RedirectRecord.open(directory),
    cups: (operation, ...rest) => {
      if (operation === operations.pausePrinter) steps.push("pause");
      if (operation === operations.resumePrinter) steps.push(`resume at ${devices.get("a")}`);
      return call(operation, ...rest);
    },
    drivers: { tryOut: async () => ({ writes: "unknown" }), close: async () => undefined },
    driverChanges: {
      replace: async (name, to) => {
        devices.set(name, to);
        throw new Error("disk full");
      },
      restore: async () => void steps.push("restore"),
    },
  });
  const redirected = async () =>
    (
      await redirectQueues(await deps(), boxFor(100), (await listCupsQueues(call, directory)).slice(0, 1), {
        prefix: "",
        now: true,
        driverless: true,
      })
    )[0];

  assert.deepEqual(await redirected(), { name: "a", shown: before, refused: "disk full" });
  assert.deepEqual(await redirected(), { name: "a", shown: devices.get("a"), why: "half-way" });
  await restoreQueues(await deps(), boxFor(100), ["a"], { now: true });
  assert.deepEqual(steps, ["pause", "restore", `resume at ${before}`]);
});

test("two queues of one device both wait until the box has its printer", async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-redirect-"));
  t.after(() => rm(directory, { recursive: true }));
  const { call, devices } = printServer();
  devices.set("b", "ipp://printer.example/a");
  await writeFile(
    join(directory, "printers.conf"),
    [...devices].map(([name, device]) => `<Printer ${name}>\nDeviceURI ${device}\n</Printer>\n`).join(""),
  );
  const printers = new Set<string>();
  const box: BoxQueues = {
    ...boxFor(100),
    addPrinter: (name) => yieldToEventLoop().then(() => void printers.add(name)),
    async addQueue(name, { printer }) {
      assert.ok(printers.has(printer), `There is no printer ${printer}`);
      return `ipp://box.example/ipp/print/${name}`;
    },
  };
  const deps: RedirectDeps = {
    cups: call,
    directory,
    clock: systemClock,
    record: await RedirectRecord.open(directory),
    driverChanges: { replace: async () => false, restore: async () => undefined },
    drivers: { tryOut: async () => ({ writes: "none" }), close: async () => undefined },
  };
  const queues = await listCupsQueues(call, directory);
  const outcomes = await redirectQueues(deps, box, queues, { prefix: "", now: true });
  assert.deepEqual([outcomes.filter((each) => !("to" in each)), [...printers]], [[], ["a", "c"]]);
});
