// Tests that prices of sizes and large formats are set, scheduled and removed, and that unusable ones are refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import { priceRoutes } from "../../../daemon/features/printers/routes/prices.ts";
import { startTestApi } from "../http/api-fixture.ts";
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
