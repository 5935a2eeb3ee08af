// Tests that each charge and top-up has a receipt that only its payer can see, and that a month's VAT equals
// the sum of the VAT on those receipts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type BoxId, type CommandId, type JobId, suspenseAccount, type UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { JobRow, Leg, MoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { vatIn } from "#domain/money/vat.ts";
import type { User } from "#domain/people/user.ts";
import type { VatMonthView } from "#features/credit/routes/receipts.ts";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { requestApi, signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { box } from "#test/daemon/state/world.ts";

test("the monthly VAT report's totals for each rate equal the sums of that month's receipts", async () => {
  await using it = await startFurnishedApi();
  const { world, deps } = it.box;
  const ann = await signInBrowser(it, "ann");
  const id = (deps.accounting.query({ name: "user-by-login", login: "ann" }) as User).id as UserId;
  const price = (body: object) => requestApi(it.socket, "PUT", "/api/v1/prices/default", { body });
  const print = async (title: string): Promise<void> => {
    const { json } = await requestApi(ann, "GET", "/api/v1/me/printers");
    const job = it.box.hold(title, id).id as JobId;
    const sent = {
      body: { printer: "hall", shown: 2 * json.printers[0].mono },
      headers: { "idempotency-key": `print-${job}` },
    };
    assert.equal((await requestApi(ann, "POST", `/api/v1/me/jobs/${job}/release`, sent)).status, 200);
    await new Promise(setImmediate);
  };
  const movesTo = (issuer: string): void => {
    world.now += 1000;
    world.must({ name: "report-box", by: { kind: "box", name: box }, box, issuer });
  };
  movesTo("Lycée Ada Lovelace, rue des Écoles");
  await print("Before");
  movesTo("Lycée Ada Lovelace, quai du Port");
  for (const [at, vat] of [200, 200, 200, 55].entries()) {
    assert.equal((await price({ mono: 333 + at, vat })).status, 200);
    await print(`Essay ${at}`);
  }
  const { rows } = (await requestApi(ann, "GET", "/api/v1/me/statement")).json;
  const receipts = await Promise.all(
    rows.map(
      async (row: { id: string }) =>
        (await requestApi(ann, "GET", `/api/v1/me/receipt?of=${encodeURIComponent(row.id)}`)).json,
    ),
  );
  const [last, , , , first, paidIn] = receipts;
  assert.deepEqual(
    [last.title, last.printer, last.total, last.vat],
    ["Essay 3", "hall", 672, { permille: 55, net: 637, amount: 35 }],
  );
  assert.deepEqual([last.name, last.login, last.lines.length], ["Ann Martin", "ann", 1]);
  assert.deepEqual(
    [last.issuer, first.issuer],
    ["Lycée Ada Lovelace, quai du Port", "Lycée Ada Lovelace, rue des Écoles"],
  );
  assert.deepEqual([first.title, first.vat], ["Before", undefined], "a rate changes no receipt of before");
  assert.deepEqual(
    [paidIn.kind, paidIn.total, paidIn.vat],
    ["top-up", 50_000, undefined],
    "VAT is told once, with the print",
  );
  assert.equal(new Set(receipts.map(({ number }) => number)).size, rows.length);

  const year = new Date(world.now).getUTCFullYear();
  const { months } = (await requestApi(it.socket, "GET", `/api/v1/ledger/vat?year=${year}`)).json;
  const sumOf = (permille: number) => {
    const these = receipts.filter(({ vat }) => vat?.permille === permille).map(({ vat }) => vat);
    const sum = (of: "net" | "amount"): number => these.reduce((all, vat) => all + vat[of], 0);
    return { receipts: these.length, permille, net: sum("net"), amount: sum("amount") };
  };
  assert.deepEqual(
    months.map(({ month: _month, ...total }: { month: string }) => total),
    [sumOf(55), sumOf(200)],
  );
  assert.deepEqual(
    (await requestApi(it.socket, "GET", `/api/v1/ledger/vat?year=${year - 1}`)).json.months,
    [],
  );
});

test("refunding a print lowers the month's VAT once and shows on the job", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  assert.equal(
    (await requestApi(it.socket, "PUT", "/api/v1/prices/default", { body: { mono: 333, vat: 200 } })).status,
    200,
  );
  const { id } = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const job = it.box.hold("Stained", id).id as JobId;
  const sent = { body: { printer: "hall", shown: 666 }, headers: { "idempotency-key": `print-${job}` } };
  assert.equal((await requestApi(ann, "POST", `/api/v1/me/jobs/${job}/release`, sent)).status, 200);
  await new Promise(setImmediate);
  const vat = async () =>
    (
      await requestApi(
        it.socket,
        "GET",
        `/api/v1/ledger/vat?year=${new Date(it.box.world.now).getUTCFullYear()}`,
      )
    ).json.months[0];
  const giveBack = (body: object) => requestApi(it.socket, "PUT", `/api/v1/jobs/${job}/refund`, { body });
  const before = await vat();
  assert.deepEqual([before.receipts, before.net, before.amount], [1, 555, 111]);
  const fetchJob = async () => (await requestApi(it.socket, "GET", `/api/v1/jobs/${job}`)).json;
  const { rows } = it.box.world;
  const ended = rows.findIndex((row) => row.kind === "job");
  rows[ended] = { ...(rows[ended] as JobRow), review: "no-count" };
  const review = async () =>
    (await requestApi(it.socket, "GET", "/api/v1/jobs?ended=true")).json.jobs[0].review;
  const { lines, refundable: paid } = await fetchJob();
  assert.deepEqual([paid, await review()], [666, "no-count"]);
  assert.deepEqual(
    lines.map(({ impressions, amount }: { impressions: number; amount: number }) => [impressions, amount]),
    [[2, 666]],
    "how it came about",
  );
  const whole = (await giveBack({ reason: "a stain" })).json;
  assert.deepEqual([whole.givenBack, whole.balance], [666, 50_000]);
  const after = await vat();
  assert.deepEqual([after.receipts, after.net, after.amount], [1, 0, 0]);
  const again = await giveBack({ reason: "a stain", amount: 1 });
  assert.deepEqual([again.status, again.json.code], [409, "refunded-before"]);
  const { givenBack, refundable } = await fetchJob();
  assert.deepEqual(
    [givenBack, refundable, await review()],
    [666, undefined, undefined],
    "whoever gave it back has looked",
  );
  rows[ended] = { ...(rows[ended] as JobRow), refunded: money(333) };
  const [back, charge] = (await requestApi(ann, "GET", "/api/v1/me/statement")).json.rows;
  assert.deepEqual([back.kind, back.title, back.refunded], ["refund", "Stained", undefined]);
  assert.deepEqual([charge.kind, charge.title, charge.refunded], ["charge", "Stained", 333]);
  const receipt = (await requestApi(ann, "GET", `/api/v1/me/receipt?of=${encodeURIComponent(charge.id)}`))
    .json;
  assert.deepEqual(
    [receipt.total, receipt.givenBack],
    [666, 666],
    "nobody shows as paid what they have back",
  );
  const waiting = it.box.hold("Waiting", id).id;
  assert.equal(
    (await requestApi(it.socket, "PUT", `/api/v1/jobs/${waiting}/refund`, { body: { reason: "r" } })).json
      .code,
    "job-not-possible",
  );
});

test("an operator's refund by job number is refused if several jobs have that number, and succeeds by job id", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const { id } = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const north = "north-id" as BoxId;
  const by = { kind: "operator", name: "cli" } as const;
  it.box.world.must({ name: "add-join-token", by, hash: "token" });
  const joins = {
    hash: "token",
    box: north,
    boxName: "north",
    fingerprint: "f",
    serial: "1",
    addresses: [],
    version: "1",
    level: ownFeatureLevel,
  };
  it.box.world.must({ name: "join-box", by, ...joins });
  const print = async (number: number, more: Partial<Job> = {}): Promise<JobRow> => {
    const job = it.box.hold("Essay", id, { number, ...more }).id as JobId;
    const sent = { body: { printer: "hall", shown: 1_000 }, headers: { "idempotency-key": `print-${job}` } };
    assert.equal((await requestApi(ann, "POST", `/api/v1/me/jobs/${job}/release`, sent)).status, 200);
    await new Promise(setImmediate);
    return it.box.world.rows.findLast((row) => row.kind === "job") ?? assert.fail("nothing ended");
  };
  const [first, , alone] = [await print(7), await print(7), await print(8)];
  const giveBack = (job: string | number) =>
    requestApi(it.socket, "PUT", `/api/v1/jobs/${job}/refund`, { body: { reason: "a stain" } });
  const refused = (await giveBack(7)).json;
  assert.equal(refused.code, "job-not-possible");
  assert.match(refused.detail, /Several jobs have number/);
  assert.match(
    (await requestApi(it.socket, "PUT", "/api/v1/jobs/7/approval")).json.detail,
    /Several jobs have number/,
  );
  assert.equal((await giveBack(first.job)).json.givenBack, 1_000);
  assert.equal((await giveBack(8)).json.givenBack, 1_000);
  const given = it.box.world.rows.flatMap((row) => (row.kind === "refund" ? [row.job] : []));
  assert.deepEqual(given, [first.job, alone.job]);

  const theirs = await print(8, { spoolBox: north });
  const shown = async (ref: string) => (await requestApi(it.socket, "GET", `/api/v1/jobs/${ref}`)).json;
  assert.deepEqual([(await shown("8")).id, (await shown("8@north")).id], [alone.job, theirs.job]);
  assert.deepEqual([(await shown("8")).box, (await shown("8@north")).box], [undefined, "north"]);
  assert.equal((await giveBack("8@north")).json.givenBack, 1_000);
  const waiting = it.box.hold("Essay", id, { number: 9, spoolBox: north });
  assert.equal(
    (await shown("9")).code,
    "no-such-thing",
    "what waits on another box is not deleted by a number of this one",
  );
  assert.equal((await shown("9@north")).id, waiting.id);
  assert.match((await shown("9@south")).detail, /9@south/);
});

test("jobs with the same number on boxes with the same name each get a distinct number@box reference, and the shared name is refused", async () => {
  await using it = await startFurnishedApi();
  const { world } = it.box;
  const by = { kind: "operator", name: "cli" } as const;
  const joins = (id: string, boxName: string): BoxId => {
    world.must({ name: "add-join-token", by, hash: id });
    world.must({
      name: "join-box",
      by,
      hash: id,
      box: id as BoxId,
      boxName,
      fingerprint: id,
      serial: "1",
      addresses: [],
      version: "1",
      level: ownFeatureLevel,
    });
    return id as BoxId;
  };
  const { id } = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const waits = (spoolBox: BoxId) => it.box.hold("Essay", id, { number: 7, spoolBox }).id;
  const boxes = [joins("a-first", "quoin"), joins("b-second", "quoin"), joins("c-former", "north")];
  world.must({ name: "remove-box", by, box: "c-former" as BoxId, reason: "broken" });
  boxes.push(joins("e-north", "north"), joins("f-0000de37", "quoin"));
  world.must({ name: "remove-box", by, box: "f-0000de37" as BoxId, reason: "broken" });
  boxes.push(joins("g-00009e1b", "quoin-de37"));
  const jobs = boxes.map(waits);
  const { json } = await requestApi(it.socket, "GET", "/api/v1/jobs");
  const named = jobs.map((job) => json.jobs.find((each: { id: string }) => each.id === job).box as string);
  assert.deepEqual(named.slice(2), ["north-rmer", "north-orth", "0000de37", "quoin-de37-9e1b"]);
  const found = named.map(
    async (box) =>
      (await requestApi(it.socket, "GET", `/api/v1/jobs/${encodeURIComponent(`7@${box}`)}`)).json.id,
  );
  assert.deepEqual(await Promise.all(found), jobs);
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/jobs/7@quoin")).json.code, "no-such-thing");

  const acts = [
    ["GET", "", undefined],
    ["DELETE", "", undefined],
    ["POST", "/stop", undefined],
    ["POST", "/release", { printer: "hall" }],
    ["POST", "/rest", {}],
    ["PUT", "/refund", { reason: "a stain" }],
    ["PUT", "/approval", undefined],
  ] as const;
  for (const [method, act, body] of acts) {
    const sent = { body, headers: { "idempotency-key": `shared-number-${method}${act.slice(1)}` } };
    const { detail } = (await requestApi(it.socket, method, `/api/v1/jobs/7@quoin-de37${act}`, sent)).json;
    assert.ok(detail.endsWith(`${jobs[4]} (ann), ${jobs[5]} (ann).`), `${method} ${act}: ${detail}`);
  }
  const only = it.box.hold("Essay", id, { number: 8, spoolBox: boxes[5] as BoxId }).id;
  assert.equal((await requestApi(it.socket, "GET", "/api/v1/jobs/8@quoin-de37")).json.id, only);
  await requestApi(it.socket, "DELETE", `/api/v1/jobs/${jobs[4]}`);
  const waiting = await requestApi(it.socket, "GET", "/api/v1/jobs/7@quoin-de37");
  assert.equal(waiting.json.id, jobs[5], "a number means the only one of its jobs that has not ended");
});

test("a doubtful charge leaves the list of charges to review once an operator confirms it", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const { id } = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const job = it.box.hold("Essay", id).id as JobId;
  const sent = { body: { printer: "hall", shown: 1_000 }, headers: { "idempotency-key": "print-the-essay" } };
  assert.equal((await requestApi(ann, "POST", `/api/v1/me/jobs/${job}/release`, sent)).status, 200);
  await new Promise(setImmediate);
  const { rows } = it.box.world;
  const ended = rows.findIndex((row) => row.kind === "job");
  const approve = () => requestApi(it.socket, "PUT", `/api/v1/jobs/${job}/approval`);
  const toReview = async () => (await requestApi(it.socket, "GET", "/api/v1/jobs?review=true")).json.total;
  assert.deepEqual([(await approve()).json.code, await toReview()], ["job-not-possible", 0]);
  const unproved = { ...(rows[ended] as JobRow), review: "no-count" };
  rows[ended] = unproved;
  it.box.world.records.set(`/k/row/${unproved.id}`, { value: unproved, revision: 1 });
  assert.equal(await toReview(), 1);
  assert.equal((await approve()).status, 200);
  assert.equal(await toReview(), 0);
});

test("the page price shown on a phone includes the paper", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const price = { sheet: 100, groups: { staff: 500 } };
  assert.equal((await requestApi(it.socket, "PUT", "/api/v1/prices/default", { body: price })).status, 200);
  assert.equal(
    (await requestApi(it.socket, "PATCH", "/api/v1/users/ann", { body: { groups: ["Staff"] } })).status,
    200,
  );
  const { mono, colorPrice, sheet } = (await requestApi(ann, "GET", "/api/v1/me/printers")).json.printers[0];
  assert.deepEqual([mono, colorPrice, sheet], [250, 1_000, 50]);
});

test("users can read only their own receipts, and only for charges and top-ups", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const ben = await signInBrowser(it, "ben");
  const adjusted = {
    body: { amount: 100, reason: "a present" },
    headers: { "idempotency-key": "a-present-for-ann" },
  };
  assert.equal((await requestApi(it.socket, "POST", "/api/v1/users/ann/adjustments", adjusted)).status, 200);
  const [present, paidIn] = (await requestApi(ann, "GET", "/api/v1/me/statement")).json.rows;
  const status = async (who: typeof ann, of: string) =>
    (await requestApi(who, "GET", `/api/v1/me/receipt?of=${encodeURIComponent(of)}`)).status;
  assert.deepEqual(
    [
      await status(ann, paidIn.id),
      await status(ben, paidIn.id),
      await status(ann, present.id),
      await status(ann, "none/0"),
    ],
    [200, 404, 404, 404],
  );
  assert.equal((await requestApi(ann, "GET", "/api/v1/ledger/vat?year=2026")).status, 403);
  assert.equal(
    (await requestApi(it.socket, "GET", "/api/v1/ledger/vat?year=9999")).status,
    400,
    "the year after has five digits",
  );
});

test("if a print costs more than the user's credit, its receipt shows the amount left unpaid", async () => {
  await using it = await startFurnishedApi();
  const { world, deps } = it.box;
  const ann = await signInBrowser(it, "ann");
  const { id } = deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  world.must({
    name: "change-user",
    by: { kind: "operator", name: "cli" },
    user: id,
    change: { limited: false },
  });
  world.must({
    name: "adjust",
    by: { kind: "operator", name: "cli" },
    id: "all-out" as CommandId,
    user: id,
    amount: money(-49_500),
    reason: "out",
  });
  const job = it.box.hold("On account", id).id as JobId;
  const sent = { body: { printer: "hall", shown: 1_000 }, headers: { "idempotency-key": `print-${job}` } };
  assert.equal((await requestApi(ann, "POST", `/api/v1/me/jobs/${job}/release`, sent)).status, 200);
  await new Promise(setImmediate);
  const receiptOf = async (of: string) =>
    (await requestApi(ann, "GET", `/api/v1/me/receipt?of=${encodeURIComponent(of)}`)).json;
  const [{ id: charge }] = (await requestApi(ann, "GET", "/api/v1/me/statement")).json.rows;
  const { total, owed, uncovered } = await receiptOf(charge);
  assert.deepEqual([total, owed, uncovered], [1_000, 500, undefined]);

  const at = world.rows.findIndex((row) => row.id === charge);
  const row = world.rows[at] as MoneyRow;
  const legs = [
    { ...row.legs[0], amount: -700, balance: 0 } as Leg,
    { account: suspenseAccount, currency: "money", amount: -300 } as const,
    ...row.legs.slice(1),
  ];
  world.rows[at] = { ...row, legs, suspense: "not-covered" };
  const partly = await receiptOf(charge);
  assert.deepEqual([partly.total, partly.owed, partly.uncovered], [700, undefined, 300]);
});

test("the VAT report assigns each charge to a month by the site's local time, also across daylight saving changes", async () => {
  await using it = await startFurnishedApi();
  const { rows } = it.box.world;
  const charged = (at: string): void => {
    const legs = [{ account: suspenseAccount, currency: "money", amount: 0 }] as const;
    const row = { kind: "charge", id: at, at: Date.parse(at), legs, vat: vatIn(money(1_200), 200) };
    rows.push(row as unknown as MoneyRow);
  };
  const firsts = [
    "2026-02-28T23:00:00Z",
    "2026-03-31T22:00:00Z",
    "2026-09-30T22:00:00Z",
    "2026-10-31T23:00:00Z",
    "2026-12-31T23:00:00Z",
  ];
  for (const first of firsts) {
    charged(first);
    charged(new Date(Date.parse(first) - 1).toISOString());
    charged(new Date(Date.parse(first) - 2).toISOString());
  }
  const { months } = (await requestApi(it.socket, "GET", "/api/v1/ledger/vat?year=2026")).json;
  assert.deepEqual(
    months.map(({ month, receipts, amount }: VatMonthView) => [month, receipts, amount]),
    [
      ["2026-02", 2, 400],
      ["2026-03", 3, 600],
      ["2026-04", 1, 200],
      ["2026-09", 2, 400],
      ["2026-10", 3, 600],
      ["2026-11", 1, 200],
      ["2026-12", 2, 400],
    ],
  );
});

test("refunding pages of a job gives back their price and their quota, or only the quota if the job was free", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  const { id } = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User;
  const put = async (path: string, body: object) =>
    (await requestApi(it.socket, "PUT", `/api/v1/${path}`, { body })).json;
  const used = async () => (await requestApi(it.socket, "GET", "/api/v1/quotas/user/ann")).json.lines[0].used;
  const print = async (mono: number): Promise<JobId> => {
    await put("prices/default", { mono });
    const job = it.box.hold("Stained", id).id as JobId;
    const sent = {
      body: { printer: "hall", shown: 2 * mono, effect: "none" },
      headers: { "idempotency-key": `print-${job}` },
    };
    assert.equal((await requestApi(ann, "POST", `/api/v1/me/jobs/${job}/release`, sent)).status, 200);
    await new Promise(setImmediate);
    return job;
  };
  await put("quotas/user/ann", { pages: 10 });
  const paid = await print(300);
  for (const _ of [1, 2])
    assert.partialDeepStrictEqual(await put(`jobs/${paid}/refund`, { pages: 1, reason: "torn" }), {
      givenBack: 300,
      pages: 1,
    });
  assert.equal(await used(), 1);
  const free = await print(0);
  const request = (
    await requestApi(ann, "POST", "/api/v1/me/refund-requests", { body: { job: free, reason: "pale" } })
  ).json;
  const { decision } = await put(`refund-requests/${request.reservation}`, { reason: "sorry" });
  assert.partialDeepStrictEqual(decision, { amount: 0, pages: 2, granted: true });
  assert.equal(await used(), 1);
  assert.partialDeepStrictEqual((await requestApi(it.socket, "GET", `/api/v1/jobs/${free}`)).json, {
    givenBack: 0,
    pagesGivenBack: 2,
  });
  assert.equal((await put(`jobs/${free}/refund`, { reason: "again" })).code, "refunded-before");
});
