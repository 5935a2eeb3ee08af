// Tests which jobs of a stopped printer an operator can send to another, and that the others lose nothing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { operations } from "#ipp-protocol/codes.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { type TestBox, until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { buildThesis, pagesOn, sendThesis } from "../support/finish-fixture.ts";
import { fetchUser, waitForEndedJobs } from "../support/hall.ts";
import { outcomesOf, startTwoPrinters } from "../support/rerouting-fixture.ts";

const notPossible = 0x0404;

const upload = (
  { ready }: TestBox,
  { headers }: { headers: Record<string, string> },
  pages: number,
): Promise<Response> =>
  fetch(new URL("/api/v1/me/documents?title=Notes", ready.http), {
    method: "POST",
    headers: { ...headers, "content-type": "application/pdf" },
    body: Buffer.from(buildThesis(pages)),
  });

test("a job is not rerouted if it would cost more or break a rule", { timeout }, async (t) => {
  const { box, hall, library, call, jam, reroute } = await startTwoPrinters(t);
  const job = await sendThesis(box, 4);
  await assert.rejects(reroute(job), /printer-not-stopped/);
  await jam(job);
  await assert.rejects(call("GET printers/hall/rerouting?to=hall"), /printer-not-available/);
  await assert.rejects(call("GET printers/hall/rerouting?to=attic"), /no-such-thing/);
  for (const [action, code] of [
    [{ do: "price", permille: 3000 }, "dearer"],
    [{ do: "two-sided" }, "different"],
    [{ do: "ask" }, "needs-answer"],
    [{ do: "redirect", printer: "hall" }, "rule-redirects"],
  ] as const) {
    await call("PUT rules", { rules: [{ id: "rule", when: {}, action }] });
    assert.deepEqual(outcomesOf(await reroute(job)), [code]);
  }
  hall.resume();
  await waitForEndedJobs(box);
  assert.deepEqual([pagesOn(hall), pagesOn(library)], [[1, 2, 3, 4], []]);
});

test("concurrent and repeated rerouting requests print each page once", { timeout }, async (t) => {
  const { box, library, jam, reroute } = await startTwoPrinters(t);
  const jobs = [await sendThesis(box, 4), await sendThesis(box, 2)];
  await jam(...jobs);
  await Promise.allSettled([reroute(...jobs), reroute(...jobs)]);
  await Promise.allSettled([reroute(...jobs)]);
  await waitForEndedJobs(box, 3);
  assert.deepEqual(pagesOn(library).sort(), [1, 2, 3, 4]);
  assert.equal((await fetchUser(box)).balance, 50_000 - 2 * 500 - 4 * 200);
});

test("the rest of a jammed job moved to another printer costs at most what was reserved, even after a price rise", {
  timeout,
}, async (t) => {
  const { box, library, call, jam, reroute } = await startTwoPrinters(t);
  const job = await sendThesis(box, 4);
  await jam(job);
  const rest = await call(`POST jobs/${job}/rest`, {});
  await jam(await sendThesis(box, 3));
  await call("PUT prices/default", { mono: 900, color: 2000 });
  await call("PUT prices/library", { mono: 600, color: 2000 });
  assert.deepEqual(outcomesOf(await reroute(rest.id)), ["dearer"]);
  await call("PUT prices/library", { mono: 500, color: 2000 });
  assert.deepEqual(outcomesOf(await reroute(rest.id)), [1000]);
  await waitForEndedJobs(box, 2);
  assert.deepEqual(pagesOn(library), [3, 4]);
});

test("no job is moved to another printer if the stuck printer ignores the request to cancel", {
  timeout,
}, async (t) => {
  const { box, hall, library, call, jam, reroute } = await startTwoPrinters(t);
  const job = await sendThesis(box, 4);
  await jam(job);
  hall.refuse(operations.cancelJob, notPossible, 1_000_000);
  assert.match(String(outcomesOf(await reroute(job))), /^(?:rest-not-ready|may-print-twice)$/);
  await waitForEndedJobs(box);
  assert.deepEqual(outcomesOf(await call("GET printers/hall/rerouting")), ["may-print-twice"]);
  assert.deepEqual(library.jobs, []);
});

test("`quoin job reroute` moves a direct queue's stuck jobs, except unauthenticated ones", {
  timeout,
}, async (t) => {
  const { box, hall, library, call, signIn, waitForHall } = await startTwoPrinters(t);
  await call("PUT queues/school", { mode: "direct", printers: ["hall"] });
  await call("PUT queues/reading", { mode: "direct", printers: ["library"] });
  await hall.close();
  const named = await sendThesis(box, 1);
  await upload(box, await signIn("amelie"), 2);
  await waitForHall("unreachable");
  await until("the failed attempt", async () => (await call("GET printers/hall/rerouting")).jobs[0].price);
  await assert.rejects(box.quoin("job", "reroute", "hall", "library"), /not-asked/);
  await waitForEndedJobs(box);
  assert.deepEqual(pagesOn(library), [1, 2]);
  const { jobs, total } = await call("GET jobs?waitsFor=hall");
  assert.deepEqual([total, jobs[0].id], [1, named]);
});

test("a job that jammed before its first page is rerouted, unless somebody stopped it", {
  timeout,
}, async (t) => {
  const { box, hall, library, call, signIn, reroute, waitForHall } = await startTwoPrinters(t);
  await call("PUT queues/school", { mode: "direct", printers: ["hall"] });
  await call("PUT queues/reading", { mode: "pull", printers: ["library"] });
  const amelie = await signIn("amelie");
  // Only a calibrated printer proves that nothing came out.
  await call("POST printers/hall/calibration");
  const jamNext = async (pages: number) => {
    const n = hall.jobs.length;
    hall.jam(0);
    const { id } = (await (await upload(box, amelie, pages)).json()) as { id: string };
    const atPrinter = await until("the job at the printer", async () => hall.documents[n] && hall.jobs[n]);
    await waitForHall("stopped");
    return { id, atPrinter };
  };
  const aborted = await jamNext(1);
  Object.assign(aborted.atPrinter, { state: "aborted" });
  const stopped = await jamNext(2);
  await call(`POST jobs/${stopped.id}/stop`);
  await jamNext(3);
  assert.deepEqual(outcomesOf(await reroute(aborted.id, stopped.id)), [200, "not-asked"]);
  await waitForEndedJobs(box);
  assert.deepEqual(pagesOn(library), [1]);
});

test("a site's operator can reroute only that site's jobs, to its own printers", { timeout }, async (t) => {
  const { box, hall, library, call, jam, signIn } = await startTwoPrinters(t);
  await call("PUT sites/north", {});
  await call("PUT printers/hall", { uri: hall.uri, site: "north" });
  await call("POST users", { login: "otto" });
  await call("PATCH users/otto", { roles: ["operator"], scope: { sites: ["north"] } });
  const otto = await signIn("otto");
  const job = await sendThesis(box, 4);
  await jam(job);
  const send = () => mustRequest(otto, "POST printers/hall/rerouting", { to: "library", jobs: [job] });
  assert.deepEqual(await mustRequest(otto, "GET printers/hall/rerouting"), {
    targets: [],
    jobs: [],
    total: 0,
  });
  await assert.rejects(send(), /printer-not-available/);
  await call("PUT printers/library", { uri: library.uri, site: "north" });
  assert.deepEqual(await send(), { jobs: [], gone: [job] });
  await call("PATCH users/amelie", { site: "north" });
  assert.deepEqual(outcomesOf(await send()), [400]);
});
