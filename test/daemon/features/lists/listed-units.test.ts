// Tests which activity a list of people means by a text.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ListedUnits } from "#features/lists/listed-units.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

test("a list of people means the activity that has a code today, and else the one with that name", async () => {
  await using it = await startFurnishedApi();
  const save = (name: string, code: string) =>
    requestApi(it.socket, "PUT", `/api/v1/activities/${name}`, { body: { code } });
  const readName = async (text: string) =>
    (await ListedUnits.read(it.box.deps.accounting)).toName("activity", text);
  await save("27-002", "28-100");
  assert.deepEqual([await readName("27-002"), await readName("28-100")], ["27-002", "27-002"]);
  await save("Tannery", "27-002");
  assert.equal(await readName("27-002"), "Tannery");
});
