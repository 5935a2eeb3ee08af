// Tests settings of printers over the API.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

test("a printer's opening hours, approval for confidential jobs and PIN requirement can be set and removed", async () => {
  await using it = await startFurnishedApi();
  const put = (body: object) =>
    requestApi(it.socket, "PUT", "/api/v1/printers/hall", { body: { uri: "folder:/srv/hall", ...body } });
  const hours = [{ from: "07:00", to: "19:00", days: [1, 2] }];
  assert.equal((await put({ hours: [{ from: "7h", to: "19:00" }] })).status, 400);
  await put({ hours, cleared: true, pinNeeded: true });
  await put({ comment: "by the stairs" });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/printers/hall");
  assert.deepEqual([json.hours, json.cleared, json.pinNeeded], [hours, true, true]);
  const { printer } = (await put({ hours: [], cleared: false, pinNeeded: false })).json;
  assert.deepEqual([printer.hours, printer.cleared, printer.pinNeeded], [undefined, undefined, undefined]);
});

test("undoing the removal of a printer restores every setting, also that it was out of service", async () => {
  await using it = await startFurnishedApi();
  const annex = "/api/v1/printers/annex";
  const uri = "folder:/srv/annex";
  const hours = [{ from: "07:00", to: "19:00" }];
  const settings = {
    title: "Annex",
    comment: "by the stairs",
    groups: ["upstairs"],
    hours,
    outOfService: true,
  };
  await requestApi(it.socket, "PUT", annex, { body: { uri, ...settings } });
  const { kept } = (await requestApi(it.socket, "DELETE", annex)).json;
  const { printer } = (await requestApi(it.socket, "PUT", annex, { body: { uri, kept } })).json;
  assert.partialDeepStrictEqual(printer, settings);
});
