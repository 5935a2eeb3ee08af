// Tests the API contract. Input is validated, undeclared fields are stripped from responses, a repeated
// request moves money only once, and refusals carry a readable message.
import assert from "node:assert/strict";
import { test } from "node:test";
import { StoreUnavailable } from "#cluster/index.ts";
import { contract } from "#contract.ts";
import type { JobId, PrinterName, ReservationId, UserId } from "#domain/ids.ts";
import type { Route } from "#http/route.ts";
import { Fault } from "#runtime/faults.ts";
import {
  type ApiAnswer,
  requestApi,
  type ServedBox,
  startFurnishedApi,
  startTestApi,
} from "./api-fixture.ts";
import { routeCallers } from "./callers.ts";

const put = (it: ServedBox, path: string, body: unknown): Promise<ApiAnswer> =>
  requestApi(it.socket, "PUT", `/api/v1/${path}`, { body });
const post = (it: ServedBox, path: string, body: unknown, key?: string): Promise<ApiAnswer> =>
  requestApi(it.socket, "POST", `/api/v1/${path}`, {
    body,
    headers: key === undefined ? {} : { "idempotency-key": key },
  });
const get = (it: ServedBox, path: string, headers: Record<string, string> = {}): Promise<ApiAnswer> =>
  requestApi(it.socket, "GET", `/api/v1/${path}`, { headers });

test("the API refuses names that are unsafe in store keys, URLs or file names", async () => {
  await using it = await startTestApi();
  for (const name of ["\ud800", "a/b", "-x", "a b", "n".repeat(64)]) {
    const body = { mode: "pull", printers: [name] };
    const answer = await requestApi(it.socket, "PUT", "/api/v1/queues/main", { body });
    assert.deepEqual([answer.status, answer.json.code], [400, "bad-input"], answer.text);
  }
});

test("the trusted-network setting refuses a range that covers all IP addresses, however it is written", () => {
  const { body } = contract["PUT /api/v1/queues/{queue}"];
  const takes = (network: string): boolean =>
    body.safeParse({ mode: "pull", printers: ["hall"], trustedComputers: [network] }).success;
  const fitting = [
    "10.0.0.0/8",
    "192.0.2.7",
    "2001:db8::/32",
    "2001:db8::7",
    "::ffff:10.0.0.0/104",
    "::ffff:a00:7",
  ];
  const wide = [
    "0.0.0.0/0",
    "10.0.0.0/7",
    "::/0",
    "::/32",
    "::/80",
    "::ffff:0:0/96",
    "::ffff:0.0.0.0/96",
    "::ffff:10.0.0.0/103",
    "2001::/16",
  ];
  assert.deepEqual([fitting.filter((network) => !takes(network)), wide.filter(takes)], [[], []]);
});

test("join tokens and file paths may exceed the length limit of ordinary text fields", () => {
  const long = "x".repeat(2_000);
  assert.equal(contract["POST /api/v1/cluster/membership"].body.safeParse({ token: long }).success, true);
  assert.equal(contract["POST /api/v1/backups"].body.safeParse({ file: long }).success, true);
  assert.equal(
    contract["POST /api/v1/cluster/membership"].body.safeParse({ token: long.repeat(3) }).success,
    false,
  );
});

test("each route's path parameters match its schema, and money routes need an idempotency key", () => {
  for (const [name, route] of Object.entries<Route>(contract)) {
    const inPath = [...name.matchAll(/\{(\w+)\}/g)].map((match) => match[1]);
    assert.deepEqual(Object.keys(route.params?.shape ?? {}), inPath, name);
  }
  for (const [name, callers] of Object.entries(routeCallers))
    assert.equal(
      contract[name as keyof typeof routeCallers].repeat === "by-key",
      callers.includes("!"),
      name,
    );
});

test("a top-up runs once per idempotency key, and reusing the key with another body is refused", async () => {
  await using it = await startFurnishedApi();
  const first = await post(it, "users/ann/top-ups", { amount: 10_000, reason: "cash" }, "key-0001");
  const again = await post(it, "users/ann/top-ups", { amount: 10_000, reason: "cash" }, "key-0001");
  assert.deepEqual([first.json, again.json], [{ balance: 60_000 }, { balance: 60_000 }]);
  const other = await post(it, "users/ann/top-ups", { amount: 99_000, reason: "cash" }, "key-0001");
  assert.deepEqual([other.status, other.json.code], [422, "command-conflict"]);
  assert.equal(
    (await post(it, "users/ann/top-ups", { amount: 10_000, reason: "cash" }, "key-0002")).json.balance,
    70_000,
  );
  assert.equal((await get(it, "users/ann")).json.balance, 70_000);
  assert.equal(it.box.world.rows.filter((row) => row.kind === "top-up").length, 3);
});

test("a top-up whose response was lost is found again by its idempotency key", async () => {
  await using it = await startFurnishedApi();
  it.box.loseNext = true;
  const lost = await post(it, "users/ann/top-ups", { amount: 10_000, reason: "cash" }, "key-lost");
  assert.deepEqual([lost.status, lost.json.code, lost.json.retry], [503, "store-ambiguous", "now"]);
  assert.match(lost.json.detail, /charged twice/);
  assert.deepEqual(
    (await post(it, "users/ann/top-ups", { amount: 10_000, reason: "cash" }, "key-lost")).json,
    { balance: 60_000 },
  );
});

test("money never moves without a valid idempotency key", async () => {
  await using it = await startFurnishedApi();
  const before = it.box.proposals.length;
  for (const key of [undefined, "short", "with space", "x".repeat(129)]) {
    const response = await post(it, "users/ann/top-ups", { amount: 10_000, reason: "cash" }, key);
    assert.deepEqual([response.status, response.json.with?.field], [400, "Idempotency-Key"], key);
  }
  assert.equal(it.box.proposals.length, before);
});

test("idempotency keys are separate for each caller", async () => {
  await using it = await startFurnishedApi();
  const headers = { "idempotency-key": "shared-key" };
  const body = { amount: 10_000, reason: "cash" };
  await requestApi(it.socket, "POST", "/api/v1/users/ann/top-ups", { body, headers });
  await requestApi(it.web, "POST", "/api/v1/users/ann/top-ups", { body, headers });
  assert.equal((await get(it, "users/ann")).json.balance, 70_000);
});

test("an invalid request is refused with an error for each field, and changes nothing", async () => {
  await using it = await startFurnishedApi();
  const before = it.box.proposals.length;
  const cases: [string, unknown, string][] = [
    ["users", { name: "No login" }, "login"],
    ["users", { login: "x", limited: "yes" }, "limited"],
    ["users", { login: "x", nmae: "a slip" }, "nmae"],
    ["users/ann/top-ups", { amount: 1.5, reason: "half a cent" }, "amount"],
    ["users/ann/top-ups", { amount: Number.MAX_SAFE_INTEGER, reason: "a million" }, "amount"],
    ["users/ann/top-ups", { amount: 100, reason: "  " }, "reason"],
    ["users/ann/cards", { number: "12\n45" }, "number"],
    ["terminals/door/keys", { keys: "1; rm" }, "keys"],
  ];
  for (const [path, body, field] of cases) {
    const response = await post(it, path, body, "key-of-case");
    assert.equal(response.status, 400, path);
    assert.equal(response.headers["content-type"], "application/problem+json; charset=utf-8");
    assert.equal(response.json.errors[0].field, field, path);
    assert.ok(response.json.detail.includes(field));
  }
  assert.equal(it.box.proposals.length, before);
});

test("no API response contains a hash, a lookup index or a secret", async () => {
  await using it = await startFurnishedApi();
  await post(it, "users/ann/cards", { number: "0412345678" });
  await put(it, "users/ann/pin", { pin: "4711" });
  await put(it, "users/ann/code", { code: "123456" });
  await put(it, "users/ann/password", { password: "correct horse" });
  const response = await get(it, "users/ann");
  assert.deepEqual(
    [response.json.cards, response.json.code, response.json.pin, response.json.password],
    [1, true, true, true],
  );
  for (const secret of ["0412345678", "4711", "123456", "correct horse", "hashed:", "1."])
    assert.ok(!response.text.includes(secret), secret);
  for (const row of it.box.world.rows)
    assert.doesNotMatch(JSON.stringify(row), /0412345678|4711|123456|correct horse/);
});

test("API refusals have a message in the caller's language and a machine-readable code", async () => {
  await using it = await startFurnishedApi();
  const french = await get(it, "users/bob", { "accept-language": "fr-FR,fr;q=0.9,en;q=0.5" });
  const english = await get(it, "users/bob", { "accept-language": "en" });
  assert.deepEqual(
    [french.status, french.json.code, french.json.type],
    [404, "no-such-thing", "urn:quoin:refusal:no-such-thing"],
  );
  assert.match(french.json.detail, /utilisateur/);
  assert.match(english.json.detail, /There is no user “bob”/);
  assert.deepEqual(french.json.with, { kind: "user", name: "bob" });
});

test("the API reports a system failure as such, and a bug's details go only to the log", async () => {
  await using it = await startFurnishedApi();
  it.box.failNext = new Fault("store-unavailable", "the disk /dev/sda is gone", { retry: "later" });
  const fault = await post(it, "users", { login: "bob" });
  assert.deepEqual(
    [fault.status, fault.json.kind, fault.json.code, fault.json.retry],
    [503, "fault", "store-unavailable", "later"],
  );
  assert.ok(!fault.text.includes("/dev/sda"));
  it.box.failNext = new StoreUnavailable("the store is closed") as unknown as Fault;
  const { status, json } = await post(it, "users", { login: "bob" });
  assert.deepEqual([status, json.code, json.retry], [503, "store-unavailable", "later"]);
  it.box.failNext = new TypeError("secret inside") as unknown as Fault;
  const bug = await post(it, "users", { login: "bob" });
  assert.deepEqual([bug.status, bug.json.code], [500, "bug"]);
  assert.ok(!bug.text.includes("secret inside"));
});

test("two requests to release a job with the same idempotency key get the same response and reserve its price once", async () => {
  await using it = await startFurnishedApi();
  const ann = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" });
  const job = it.box.hold("Thesis", ann?.id);
  assert.deepEqual((await get(it, `jobs/${job.number}`)).json.price, 1000);
  assert.equal((await get(it, `jobs/${job.id}`)).json.login, "ann");
  it.box.printsAtOnce = false;
  const [one, two] = await Promise.all(
    [1, 2].map(() => post(it, `jobs/${job.id}/release`, { printer: "hall", shown: 1000 }, "release-1")),
  );
  assert.deepEqual(one?.json, two?.json);
  assert.equal(one?.json.reserved, 1000);
  assert.equal(
    (await post(it, `jobs/${job.id}/release`, { printer: "hall" }, "release-1")).json.code,
    "command-conflict",
  );
  assert.equal(
    (await post(it, `jobs/${job.id}/release`, { printer: "hall" }, "release-2")).status,
    409,
    "another key is another release",
  );
  assert.equal((await get(it, "users/ann")).json.reserved, 1000);
  assert.equal((await get(it, `jobs/${job.id}`)).json.state, "processing");
  it.box.conditions.set("hall", {
    name: "hall",
    state: "stopped",
    reasons: ["media-jam-error", "printer-stopped"],
  });
  const [stopped] = (await get(it, "jobs")).json.jobs;
  assert.deepEqual(
    [stopped.state, stopped.sentence],
    ["processing-stopped", "The printer has stopped: the paper is jammed."],
  );
  const reservation = one?.json.reservation;
  await it.box.deps.accounting.execute({
    name: "settle",
    by: { kind: "box", name: "b" },
    reservation,
    evidence: { source: "paper-log", final: "completed", impressions: 2, sent: true },
  });
  const ended = (await get(it, `jobs/${job.number}`)).json;
  assert.deepEqual([ended.state, ended.charged, ended.impressions], ["completed", 1000, 2]);
  assert.equal((await get(it, "jobs?ended=true")).json.jobs[0].id, job.id);
});

test("a request to print a job at an outdated price is refused with an error that gives the current price", async () => {
  await using it = await startFurnishedApi();
  const ann = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" });
  const job = it.box.hold("Thesis", ann?.id);
  const response = await post(it, `jobs/${job.id}/release`, { printer: "hall", shown: 1 }, "release-1");
  assert.deepEqual(
    [response.status, response.json.code, response.json.with.total],
    [409, "price-changed", 1000],
  );
  assert.equal(
    (await post(it, `jobs/${job.id}/release`, { printer: "hall", shown: 1000 }, "release-1")).status,
    200,
    "a refusal used nothing up",
  );
});

test("paging through the user list returns each user once", async () => {
  await using it = await startFurnishedApi();
  for (let i = 0; i < 25; i++) await post(it, "users", { login: `pupil${String(i).padStart(2, "0")}` });
  const seen: string[] = [];
  for (let path = "users?limit=10"; ;) {
    const page = (await get(it, path)).json;
    seen.push(...page.users.map((user: { login: string }) => user.login));
    if (page.next === undefined) break;
    path = `users?limit=10&after=${page.next}`;
  }
  assert.equal(seen.length, 26);
  assert.deepEqual(seen, [...new Set(seen)].sort());
  assert.deepEqual(
    (await get(it, "users?search=martin")).json.users.map((user: { login: string }) => user.login),
    ["ann"],
  );
});

test("adding an unreachable printer succeeds with a warning, and removing a printer that a queue uses is refused", async () => {
  await using it = await startFurnishedApi();
  const silent = (await put(it, "printers/attic", { uri: "ipp://silent/ipp/print" })).json;
  assert.equal(silent.reached, false);
  assert.match(silent.sentence, /ipp:\/\/silent/);
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/printers/hall")).json.code, "still-in-use");
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/printers/attic")).status, 200);
});

test("closing an account deletes all its jobs, and waits for one that is printing", async () => {
  await using it = await startFurnishedApi();
  const ann = it.box.deps.accounting.query({ name: "user-by-login", login: "ann" });
  const jobs = Array.from({ length: 300 }, () => it.box.hold("Thesis", ann?.id));
  const job = jobs[0] ?? assert.fail();
  const reserved = (await it.box.deps.accounting.execute({
    name: "reserve",
    by: { kind: "operator", name: "cli" },
    printer: "hall" as PrinterName,
    settler: job.spoolBox,
    job: job.id,
    ticket: job.ticket,
  })) as { id: ReservationId };
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/users/ann")).json.code, "still-in-use");
  assert.equal(it.box.deps.accounting.query({ name: "jobs", user: ann?.id as UserId }).length, 300);
  await it.box.deps.accounting.execute({
    name: "void",
    by: { kind: "box", name: "b" },
    job: jobs[0]?.id as JobId,
    reservation: reserved.id,
    reason: "x",
  });
  it.box.proposals = [];
  assert.equal((await requestApi(it.socket, "DELETE", "/api/v1/users/ann")).status, 200);
  const closing = it.box.proposals.find((one) => one.name === "close-user");
  assert.ok(
    closing?.name === "close-user" && closing.jobs.length <= 20,
    "one transaction takes 512 operations",
  );
  assert.equal([...it.box.deps.accounting.query({ name: "jobs", user: ann?.id as UserId })].length, 0);
});
