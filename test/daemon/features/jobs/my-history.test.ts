// Tests a user's history: jobs with the breakdown of their price, ledger rows, pagination, and usage
// percentages.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { summarizeUse } from "#features/jobs/my-history.ts";
import {
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";

const findAnn = ({ box }: ServedBox): User =>
  box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
const annOf = (it: ServedBox): UserId => findAnn(it).id;

async function print(it: ServedBox, endpoint: Endpoint, title: string): Promise<void> {
  const job = it.box.hold(title, annOf(it));
  const printed = await requestApi(endpoint, "POST", `/api/v1/me/jobs/${job.id}/release`, {
    body: { printer: "hall", shown: 1000 },
    headers: { "idempotency-key": `print-${title}-now` },
  });
  assert.equal(printed.status, 200, printed.text);
  await new Promise(setImmediate);
}

test("a user's print history lists their jobs newest first, page by page, each with its price breakdown", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  for (const title of ["One", "Two", "Three"]) await print(it, ann, title);
  const given = it.box.hold("Never", annOf(it));
  assert.equal((await requestApi(ann, "DELETE", `/api/v1/me/jobs/${given.id}`)).status, 200);
  const all = (await requestApi(ann, "GET", "/api/v1/me/history")).json;
  assert.deepEqual(
    [all.total, all.jobs.map(({ title }: { title: string }) => title)],
    [4, ["", "Three", "Two", "One"]],
  );
  assert.equal(all.jobs[0].reason, "deleted by its owner");
  const line = { color: false, size: "a4", impressions: 2, unitPrice: 500, permille: 1000, amount: 1000 };
  assert.deepEqual([all.jobs[1].lines, all.jobs[0].lines], [[line], []]);
  const printed = (await requestApi(ann, "GET", "/api/v1/me/history?printed=true&limit=1")).json;
  assert.deepEqual([printed.total, printed.jobs[0].title], [3, "Three"]);
  const next = (
    await requestApi(ann, "GET", `/api/v1/me/history?printed=true&limit=1&before=${printed.jobs[0].id}`)
  ).json;
  assert.equal(next.jobs[0].title, "Two");
});

test("scanned pages do not count as sheets saved", async () => {
  await using it = await startFurnishedApi();
  const { deps } = it.box;
  const services = { copy: 0, print: 4, scan: 3, fax: 1 };
  const use = async () => ({ jobs: 3, mono: 8, color: 0, services, sheets: 2, charged: 0 });
  const used = await summarizeUse({ ...deps, books: { ...deps.books, use } }, findAnn(it), "days");
  assert.equal(used.spared, 2);
});

test("the statement tells what each charge was for, with the balance after it", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  await print(it, ann, "Essay");
  const { rows } = (await requestApi(ann, "GET", "/api/v1/me/statement")).json;
  const summaries = rows.map(({ kind, amount, balance, title, printer, lines }: Record<string, unknown>) => [
    kind,
    amount,
    balance,
    title,
    printer,
    (lines as unknown[]).length,
  ]);
  assert.deepEqual(summaries, [
    ["charge", -1000, 49_000, "Essay", "hall", 1],
    ["top-up", 50_000, 50_000, undefined, undefined, 0],
  ]);
});

test("a user's usage is shown as percentages, sheets and trees, for a month, 30 days or a year", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  await print(it, ann, "Essay");
  for (const period of ["month", "days", "year"]) {
    const used = (await requestApi(ann, "GET", `/api/v1/me/use?period=${period}`)).json;
    assert.deepEqual(used.services.print, { impressions: 2, percent: 100 }, period);
    assert.deepEqual([used.sheets, used.spared, used.charged], [2, 0, 1000]);
    assert.deepEqual(used.paper, { trees: 2 / 8333, sheetsPerTree: 8333, source: "Conservatree" });
  }
  assert.equal((await requestApi(ann, "GET", "/api/v1/me/use?period=decade")).json.code, "bad-input");
});
