// Tests that an operator of one site gets no reading and no toner of another site's printers.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import { requestApi, signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { byBox, operator } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { readingOf, yellowAt } from "./readings-fixture.ts";

test("a technician limited to one site sees only the page counters of that site's printers", async () => {
  await using it = await startFurnishedApi();
  for (const site of ["lyon", "paris"]) {
    const printer = site as PrinterName;
    it.box.world.must({ name: "set-printer", by: operator, printer, uri: `ipp://${site}.example/`, site });
    const reading = readingOf(-2_000, { printer, supplies: yellowAt(50) });
    it.box.world.must({ name: "record-meter", by: byBox, box, reading });
  }
  const technician = await signInBrowser(it, "tech", ["technician"], { sites: ["lyon"] });
  for (const path of ["meter-readings", "toner", "reports/meters"]) {
    const answer = JSON.stringify((await requestApi(technician, "GET", `/api/v1/${path}`)).json);
    assert.match(answer, /"lyon"/, path);
    assert.doesNotMatch(answer, /paris/, path);
    assert.equal((await requestApi(technician, "GET", `/api/v1/${path}?printer=paris`)).status, 404, path);
  }
});
