// Tests the commands for print options: prices of finishes and paper, and a queue's defaults.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import { defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

test("`quoin price set` sets prices for finishing and for paper types, and clearing one list leaves the other unchanged", async () => {
  await using it = await startFurnishedApi();
  const setPrice = (...options: readonly string[]) =>
    runQuoinInProcess(["price", "set", "default", ...options, "--data", it.data]);
  const { stdout } = await setPrice(
    "--finishes",
    "staple=0.02, fold=0.03",
    "--paper-types",
    "cardstock=0.10",
  );
  assert.match(
    stdout,
    /Per finished copy: staple €0\.02, fold €0\.03\.\nExtra per sheet: cardstock €0\.10\./,
  );
  const { json } = await setPrice("--finishes", "", "--json");
  assert.deepEqual([json.finishes, json.paperTypes], [{}, { cardstock: 1000 }]);
  assert.match(
    (await setPrice("--finishes", "fold")).stderr,
    /“fold” isn't a name and a value, such as fold=0\.01/,
  );
  assert.match((await setPrice("--finishes", "glitter=1")).stderr, /glitter/);
  assert.match(
    (await setPrice("--paper-types", "stationery=0.01")).stderr,
    /plain paper costs the price of a sheet/,
  );
});

test("a queue's default options can be set and removed, and invalid ones list the valid values", async () => {
  await using it = await startFurnishedApi();
  const capabilities = { ...defaultCapabilities, trays: ["tray-1", "tray-2"] };
  it.box.world.must({
    name: "report-printer",
    by: { kind: "box", name: "test" },
    printer: "hall" as PrinterName,
    capabilities,
  });
  const addQueue = (...options: readonly string[]) =>
    runQuoinInProcess(["queue", "add", "letters", "--pull", "hall", ...options, "--data", it.data]);
  assert.match(
    (await addQueue("--options", "color=monochrome, tray=tray-2")).stdout,
    /start from: color=monochrome, tray=tray-2\./,
  );
  assert.match((await addQueue("--options", "tray=tray-9")).stderr, /one of auto, tray-1, tray-2/);
  assert.match((await addQueue("--options", "glitter=gold")).stderr, /glitter/);
  assert.deepEqual((await addQueue("--json")).json.defaults, {
    color: "monochrome",
    options: { tray: "tray-2" },
  });
  assert.deepEqual((await addQueue("--options", "", "--json")).json.defaults, {});
  assert.match(
    (await runQuoinInProcess(["printer", "show", "hall", "--data", it.data])).stdout,
    /tray +tray-1, tray-2/i,
  );
});
