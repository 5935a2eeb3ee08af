// Tests that prices of sizes and large formats are set, scheduled and removed, and that unusable ones are refused.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { priceRoutes } from "#features/printers/routes/prices.ts";
import { requestApi, startTestApi } from "../http/api-fixture.ts";
import { runQuoinInProcess } from "./quoin.ts";

test("`quoin price set` sets, schedules and removes the prices of large formats", async () => {
  await using box = await startTestApi();
  const set = (options: string) =>
    runQuoinInProcess(["price", "set", "wide", ...options.split(" "), "--data", box.data], {});
  const { stdout } = await set(
    "--mono 0.1 --color 0.5 --sizes A0=16,b1=12 --large-format by=area,mono=4,color=12",
  );
  assert.match(stdout, /A0 × 16, B1 × 12\.\nAbove A3: €4\.00 per m² in black, €12\.00 in colour/);
  const { json } = await set("--sizes b1=none --large-format none --from 2099-01-01 --json");
  assert.deepEqual(
    [json.largeFormat.by, json.next.largeFormat, json.next.sizes],
    ["area", undefined, { a0: 16_000 }],
  );
  for (const options of [
    "--sizes a9=2",
    "--sizes a3=2 --a3 3",
    "--large-format by=area,mono=4",
    "--paper-types auto=1",
  ])
    assert.notEqual((await set(options)).code, 0, options);
});

test("`quoin price set` keeps a tariff price by price, also in a scheduled change", async () => {
  await using box = await startTestApi();
  const set = (options: string) =>
    runQuoinInProcess(["price", "set", "school", ...options.split(" "), "--data", box.data], {});
  const { stdout } = await set("--mono 0.05 --color 0.3 --tariff A3.color=0.5,a4.mono.duplex=0.04");
  assert.match(stdout, /A3 colour €0\.50, A4 black two-sided \(a side\) €0\.04/);
  await set("--tariff a3.color=0.6 --from 2099-01-01");
  const { json } = await set("--tariff a3.color=none,a4.mono.duplex=none,a5.mono=0 --json");
  assert.deepEqual([json.tariff, json.next.tariff], [{ "a5.mono": 0 }, { "a3.color": 6000, "a5.mono": 0 }]);
  assert.equal((await set("--tariff a5.mono=none --json")).json.tariff, undefined);
  for (const wrong of ["a4.mono=1", "a9.mono=1", "a3.colour=1", "a3.mono=-1"])
    assert.notEqual((await set(`--tariff ${wrong}`)).code, 0, wrong);
});

test("`quoin price import` replaces the stored prices of the sizes that a list gives", async () => {
  await using box = await startTestApi();
  const file = join(box.data, "prices.csv");
  const importA3 = async (color: string) => {
    await writeFile(file, `Name;A4 black;A4 colour;A3 black;A3 colour\nschool;0.05;0.30;0.10;${color}`);
    await runQuoinInProcess(["price", "import", file, "--data", box.data], {});
    const [{ sizes, tariff }] = (await requestApi(box.socket, "GET", "/api/v1/prices")).json.prices;
    return [sizes, tariff];
  };
  assert.deepEqual(await importA3("0.50"), [{ a3: 2000 }, { "a3.color": 5000 }]);
  assert.deepEqual(await importA3("0.60"), [{ a3: 2000 }, undefined]);
});

test("an unknown key is refused in every part of a price profile", () => {
  const { body } = priceRoutes["PUT /api/v1/prices/{price}"];
  for (const prices of [
    { a0: 1 },
    { sizes: { A0: 1 } },
    { copier: { colour: 1 } },
    { finishes: { glue: 1 } },
    { largeFormat: { by: "area", mono: 1, color: 1, minimum: 1 } },
  ])
    assert.equal(body.safeParse(prices).success, false, JSON.stringify(prices));
});
