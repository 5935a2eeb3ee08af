// Tests that the number of a stopped print also names its rest, which lists show under that number.
import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../support/box-process.ts";
import { addLibrary, jamAtLibrary, pagesOn, sendThesis } from "../support/finish-fixture.ts";
import { fetchHeldJobs, fetchUser, startHall, waitForEndedJobs } from "../support/hall.ts";

for (const door of ["route", "command"] as const)
  test(`an operator releases the rest of a jammed print by its number, with the ${door}`, async (t) => {
    const { box, printer } = await startHall(t);
    const library = await addLibrary(t, box);
    const first = await sendThesis(box, 4);
    await jamAtLibrary({ box, printer: library }, first, 1);
    await box.client.call("POST /api/v1/jobs/{job}/rest", { params: { job: first }, body: {} });
    const rest = await until("the rest", async () => (await fetchHeldJobs(box))[0]);
    const params = { job: String(rest.number) };
    const shown = await box.client.call("GET /api/v1/jobs/{job}", { params, query: {} });
    assert.deepEqual([shown.id, shown.restJob], [first, rest.id]);
    const release = (once: string) =>
      box.client.call("POST /api/v1/jobs/{job}/release", { params, body: { printer: "hall" }, once });
    await assert.rejects(release(`release-${first}`), "a repeat of the first release prints no rest");

    if (door === "route") await release("release-the-rest");
    else await box.quoin("job", "release", params.job, "--printer", "hall");
    await waitForEndedJobs(box, 2);
    assert.deepEqual([pagesOn(library), pagesOn(printer)], [[1], [2, 3, 4]]);
    assert.equal((await fetchUser(box)).balance, 50_000 - 200 - 3 * 500);
  });
