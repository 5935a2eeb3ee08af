// Tests the tasks of the console's home page: who sees which, in what order, and when each leaves.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName, QueueName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { InboxView, TaskView } from "#features/home/service.ts";
import { keys } from "#state/storage/keys.ts";
import {
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { buildDocumentFacts, byBox, jobOf, operator } from "#test/daemon/state/school.ts";

const readInbox = async (endpoint: Endpoint): Promise<InboxView> =>
  (await requestApi(endpoint, "GET", "/api/v1/inbox")).json;

async function listTasks<K extends TaskView["kind"]>(endpoint: Endpoint, kind: K) {
  const { tasks } = await readInbox(endpoint);
  return tasks.filter((task): task is Extract<TaskView, { kind: K }> => task.kind === kind);
}

let requests = 0;
const post = (endpoint: Endpoint, path: string, body: unknown) =>
  requestApi(endpoint, "POST", `/api/v1/${path}`, {
    body,
    headers: { "idempotency-key": `request-number-${++requests}` },
  });

function addPerson({ box }: ServedBox, login: string, department: string, site = "lyon"): UserId {
  const user = `u-${login}` as UserId;
  box.world.must({
    name: "add-user",
    by: operator,
    user,
    login,
    displayName: login,
    limited: true,
    department,
    site,
  });
  return user;
}

function askForRefund({ box }: ServedBox, user: UserId): void {
  const request = {
    reservation: `r-${user}`,
    job: "j9",
    pages: 2,
    printed: 2,
    amount: money(1_000),
    reason: "Streaks",
  };
  box.world.must({ name: "request-refund", by: { kind: "user", name: user }, user, request });
}

/** Has a cashier count 50 cents less than the till should hold. */
async function countShort(it: ServedBox): Promise<Endpoint> {
  await requestApi(it.socket, "PUT", "/api/v1/tills/desk", { body: { title: "Front desk" } });
  const cashier = await signInBrowser(it, "marc", ["cashier"]);
  assert.equal((await post(cashier, "tills/desk/opening", { float: 100_000 })).status, 200);
  assert.equal((await post(cashier, "tills/desk/count", { cash: 95_000 })).status, 200);
  return cashier;
}

test("each role sees the home page tasks that it may act on, most severe first", async () => {
  await using it = await startFurnishedApi();
  askForRefund(it, addPerson(it, "lea", "maths"));
  const cashier = await countShort(it);
  it.box.hold("nobody's");
  it.box.conditions.set("hall", { name: "hall", state: "stopped", reasons: ["media-jam-error"] });
  const listKinds = async (endpoint: Endpoint) =>
    (await readInbox(endpoint)).tasks.flatMap(({ kind }) => (kind === "finding" ? [] : [kind]));
  const administrator = await signInBrowser(it, "odile", ["administrator"]);
  assert.deepEqual(await listKinds(administrator), ["printer", "blocked", "refund", "shortage", "pile"]);
  assert.deepEqual(await listKinds(cashier), ["refund"]);
  assert.deepEqual(await listKinds(await signInBrowser(it, "otto", ["operator"])), [
    "printer",
    "refund",
    "pile",
  ]);
  assert.deepEqual(await listKinds(await signInBrowser(it, "nina", ["technician"])), ["printer"]);
  assert.deepEqual(await listKinds(await signInBrowser(it, "uma", ["auditor"])), ["shortage"]);
  assert.deepEqual((await readInbox(await signInBrowser(it, "dora", ["director"]))).tasks, []);
  const codes = (await listTasks(administrator, "finding")).map(({ finding }) => finding.code);
  assert.ok(!codes.includes("printer-stopped"), "the jam has one line only");
});

test("a site's administrator sees no tasks of another site", async () => {
  await using it = await startFurnishedApi();
  askForRefund(it, addPerson(it, "lea", "maths"));
  askForRefund(it, addPerson(it, "tom", "letters", "paris"));
  await requestApi(it.socket, "PUT", "/api/v1/printers/hall", {
    body: { uri: "folder:/srv/hall", site: "paris" },
  });
  it.box.conditions.set("hall", { name: "hall", state: "unreachable", reasons: [] });
  const { tasks } = await readInbox(await signInBrowser(it, "paul", ["administrator"], { sites: ["lyon"] }));
  assert.deepEqual(
    tasks.map((task) => ("name" in task ? task.name : task.kind)),
    ["lea"],
  );
});

test("a jam's home page task counts the waiting jobs, and disappears when the jam is cleared", async () => {
  await using it = await startFurnishedApi();
  const technician = await signInBrowser(it, "nina", ["technician"]);
  const user = addPerson(it, "lea", "maths");
  const before = it.box.deps.accounting.query({ name: "jobs" }).length;
  const job = { ...jobOf("j7", buildDocumentFacts(1), "proven", user), queue: "main" as QueueName };
  await it.box.deps.accounting.execute({ name: "accept-job", by: byBox, job });
  it.box.conditions.set("hall", { name: "hall", state: "stopped", reasons: ["media-jam-error"] });
  const [jam] = await listTasks(technician, "printer");
  assert.deepEqual([jam?.alert.cause, jam?.waiting], ["jam", before + 1]);
  it.box.conditions.set("hall", { name: "hall", state: "idle", reasons: [] });
  assert.deepEqual(await listTasks(technician, "printer"), []);
});

test("a cash shortage in a till stays on the home page's to-do list until an administrator, not the cashier, explains it", async () => {
  await using it = await startFurnishedApi();
  const cashier = await countShort(it);
  const administrator = await signInBrowser(it, "odile", ["administrator"]);
  const [shortage] = await listTasks(administrator, "shortage");
  assert.deepEqual([shortage?.title, shortage?.missing, shortage?.expected], ["Front desk", 5_000, 100_000]);
  const explain = async (endpoint: Endpoint, line = shortage?.line, reason = "Wrong change") =>
    (await post(endpoint, "tills/desk/explanations", { line, reason })).status;
  assert.equal(await explain(cashier), 403);
  assert.notEqual(await explain(administrator, 999), 200, "that line holds no shortage");
  assert.notEqual(await explain(administrator, shortage?.line, " "), 200, "an explanation has words");
  assert.deepEqual([await explain(administrator), await explain(administrator)], [200, 200]);
  assert.deepEqual(await listTasks(administrator, "shortage"), []);
  const reasons = it.box.world.rows.flatMap((row) =>
    row.kind === "audit" && row.act === "till shortage explained" ? [row.reason] : [],
  );
  assert.deepEqual(reasons, ["Wrong change"]);
});

test("the home page flags a department with no way to pay, but not one user without credit", async () => {
  await using it = await startFurnishedApi();
  for (const login of ["lea", "tom"]) addPerson(it, login, "Vie scolaire");
  const administrator = await signInBrowser(it, "odile", ["administrator"]);
  await post(it.socket, "users/Ann/top-ups", { amount: 50_000, reason: "cash" });
  assert.deepEqual(await listTasks(administrator, "blocked"), [
    { kind: "blocked", obstacle: "credit", people: 2, units: ["Vie scolaire"], moreUnits: 0 },
  ]);
  await post(it.socket, "users/lea/top-ups", { amount: 50_000, reason: "cash" });
  assert.deepEqual(await listTasks(administrator, "blocked"), []);
});

test("an office's home page flags people whom nobody pays for, until they have a till to pay at", async () => {
  await using it = await startFurnishedApi();
  it.box.world.apply(new Map([[keys.establishment, { name: "Atelier", kind: "office" }]]));
  for (const login of ["lea", "tom"]) addPerson(it, login, "Studio");
  const administrator = await signInBrowser(it, "odile", ["administrator"]);
  assert.partialDeepStrictEqual(await listTasks(administrator, "blocked"), [
    { people: 2, units: ["Studio"] },
  ]);
  await requestApi(it.socket, "PUT", "/api/v1/tills/desk", { body: { title: "Desk" } });
  assert.deepEqual(await listTasks(administrator, "blocked"), []);
});

test("with 500 printers down, the home page lists only 25 tasks and 9 printers, with the full totals", async () => {
  await using it = await startFurnishedApi();
  for (let n = 0; n < 500; n++) {
    const name = `p${n}`;
    it.box.world.must({
      name: "set-printer",
      by: operator,
      printer: name as PrinterName,
      uri: `folder:/srv/${name}`,
    });
    it.box.conditions.set(name, { name, state: n === 499 ? "stopped" : "unreachable", reasons: [] });
  }
  const { tasks, total, isCostly } = await readInbox(await signInBrowser(it, "otto", ["operator"]));
  assert.deepEqual([tasks.length, total, isCostly], [25, 500, true]);
  const { json } = await requestApi(it.socket, "GET", "/api/v1/printer-states");
  assert.deepEqual(
    [json.printers.length, json.printers[0].name, json.total, json.working],
    [9, "p499", 501, 1],
  );
});

test("the task about a change stays within a site, and only an administrator of all sites dismisses it", async () => {
  await using it = await startFurnishedApi();
  const people = [addPerson(it, "lea", "maths"), addPerson(it, "tom", "letters", "paris")];
  const harms = [
    { kind: "cannot-print", obstacle: "credit", count: 2, total: 0, leftGroups: [], people },
  ] as const;
  const causes = [{ kind: "script", name: "registrar" }] as const;
  it.box.world.must({ name: "notice-change", by: byBox, change: { id: "c1", causes, harms, lines: [] } });
  const administrator = await signInBrowser(it, "odile", ["administrator"]);
  const local = await signInBrowser(it, "paul", ["administrator"], { sites: ["lyon"] });
  const listNames = async (endpoint: Endpoint) =>
    (await listTasks(endpoint, "change")).map(({ consequences }) =>
      consequences.harms[0]?.people.map(({ name }) => name),
    );
  assert.deepEqual([await listNames(administrator), await listNames(local)], [[["lea", "tom"]], [["lea"]]]);
  assert.deepEqual(await listNames(await signInBrowser(it, "nina", ["technician"])), []);
  const dismiss = async (endpoint: Endpoint) =>
    (await requestApi(endpoint, "DELETE", "/api/v1/inbox/changes/c1")).status;
  assert.deepEqual([await dismiss(local), await dismiss(administrator)], [403, 200]);
  assert.deepEqual(await listNames(administrator), []);
});
