// Tests the price commands (per sheet, two-sided, and from a future date), and refunds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFurnishedApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

test("a scheduled price is shown with its start date and can be canceled", async () => {
  await using it = await startTestApi();
  const set = async (...options: readonly string[]) => {
    const { code, stdout, json } = await runQuoinInProcess([
      "price",
      "set",
      "default",
      ...options,
      "--data",
      it.data,
    ]);
    assert.equal(code, 0, stdout);
    return json ?? stdout;
  };
  await set("--mono", "0.05", "--color", "0.20");
  const output = await set(
    "--mono",
    "0.06",
    "--duplex",
    "0.9",
    "--sheet",
    "0.005",
    "--finishing",
    "0.02",
    "--from",
    "2099-01-01",
  );
  assert.match(
    output,
    /€0\.05 in black.*\nFrom 2099-01-01: €0\.06 in black, €0\.20 in colour\.\n.*Two-sided.* × 0\.9\.\nPer sheet: €0\.005 more\.\n.*copy: €0\.02 more\./,
  );
  const { mono, sheet, next } = await set("--color", "0.30", "--json");
  assert.deepEqual(
    [mono, sheet, next.mono, next.duplex, next.sheet],
    [500, 0, 600, 900, 50],
    "what is to come stays",
  );
  assert.equal(next.finishing, 200);
  assert.equal((await set("--from", "never", "--json")).next, undefined);
});

test("CLI commands set a group's members and the percentage of the standard price that they pay", async () => {
  await using it = await startTestApi();
  const quoin = async (...command: readonly string[]) => {
    const { code, stdout, json } = await runQuoinInProcess([...command, "--data", it.data]);
    return { code, stdout, json };
  };
  const set = await quoin(
    "price",
    "set",
    "default",
    "--mono",
    "0.05",
    "--color",
    "0.20",
    "--groups",
    "staff=0.5, visitor=2, guests=0",
  );
  assert.match(set.stdout, /By group: staff × 0\.5, visitor × 2, guests × 0\./);
  const { json } = await quoin("price", "set", "default", "--mono", "0.06", "--json");
  assert.deepEqual(json.groups, { staff: 500, visitor: 2000, guests: 0 }, "what is not named stays");
  for (const wrong of ["staff", "=2", "staff=-1", "staff=2=3"])
    assert.equal((await quoin("price", "set", "default", "--groups", wrong)).code, 2);
  assert.deepEqual((await quoin("user", "add", "ann", "--groups", "staff, chess", "--json")).json.groups, [
    "staff",
    "chess",
  ]);
  assert.match((await quoin("user", "show", "ann")).stdout, /Groups +staff, chess/i);
  assert.deepEqual((await quoin("user", "change", "ann", "--groups", ",", "--json")).json.groups, []);
});

test("the VAT included in a price is shown as a percentage", async () => {
  await using it = await startTestApi();
  const set = (vat: string) =>
    runQuoinInProcess([
      "price",
      "set",
      "default",
      "--mono",
      "0.05",
      "--color",
      "0.20",
      "--vat",
      vat,
      "--data",
      it.data,
    ]);
  assert.match((await set("5,5")).stdout, /VAT included: 5\.5%\./);
  assert.doesNotMatch((await set("0")).stdout, /VAT/);
  for (const wrong of ["101", "5.55", "-1", "much"]) assert.equal((await set(wrong)).code, 2, wrong);
});

test("a print can be refunded in part or in full, but only once", async () => {
  await using it = await startFurnishedApi();
  const quoin = (...command: readonly string[]) => runQuoinInProcess([...command, "--data", it.data]);
  const job = it.box.hold("Stained", (await quoin("user", "show", "ann", "--json")).json.id);
  assert.equal((await quoin("job", "release", String(job.number), "--printer", "hall")).code, 0);
  const refund = ["job", "refund", String(job.number), "--reason", "a stain"];
  const { code, stdout } = await quoin(...refund, "--amount", "0.04");
  assert.deepEqual([code, stdout], [0, `€0.04 refunded for job ${job.number}.\n`]);
  assert.equal((await quoin("user", "show", "ann", "--json")).json.balance, 49_400);
  assert.match((await quoin(...refund)).stderr, /already refunded/);
});
