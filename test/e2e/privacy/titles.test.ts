// Plants a document's title in every place that keeps one, then walks through all routes that read, as each
// role and each scope of API keys that the manual gives no titles. The box is real, with its ledger, reports
// and terminal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { contract } from "#contract.ts";
import { cookieOf, type Endpoint, requestApi } from "#test/daemon/http/api-fixture.ts";
import { lesserCallers } from "#test/daemon/http/lesser-roles/callers.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { printJob, type TestBox } from "../support/box-process.ts";
import {
  pressKeys,
  shareHall,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const secret = "Dismissal";
const password = "a long enough secret";
const getHall = shareHall();

const socketOf = ({ data }: TestBox): Endpoint => ({ socketPath: `${data}/quoin.sock` });

async function signIn(box: TestBox, login: string, change: object): Promise<Endpoint> {
  if (login !== "amelie") await mustRequest(socketOf(box), "POST users", { login });
  await mustRequest(socketOf(box), `PATCH users/${login}`, change);
  await mustRequest(socketOf(box), `PUT users/${login}/password`, { password });
  const url = box.ready.http;
  const session = await requestApi({ url }, "POST", "/api/v1/session", { body: { login, password } });
  return { url, headers: { cookie: cookieOf(session), "quoin-csrf": session.json.csrf } };
}

/** Leaves Amélie with a printed job and its refund request, a paid order, two waiting jobs and a session at the terminal. */
async function plantTitles(): Promise<{ readonly box: TestBox; readonly jobs: readonly string[] }> {
  const { box } = await getHall();
  const socket = socketOf(box);
  const amelie = await signIn(box, "amelie", { department: "maths" });
  for (const title of ["1", "2", "Z", "A"])
    await printJob(
      box.ready.ipp,
      Buffer.from(`Page ${title}\n`),
      "amelie",
      `${secret} ${title}`,
      [],
      "text/plain",
    );
  const jobs = (await waitForPricedJobs(box, 4)).toSorted((a, b) => a.number - b.number).map(({ id }) => id);
  await mustRequest(socket, `POST jobs/${jobs[0]}/release`, { printer: "hall" });
  await waitForEndedJobs(box);
  await mustRequest(amelie, "POST me/refund-requests", { job: jobs[0], reason: "smudged" });
  await mustRequest(socket, "PUT print-room", { open: true, papers: [], bindings: [] });
  const { id } = await mustRequest(amelie, "POST me/orders", { job: jobs[1], copies: 2 });
  await mustRequest(socket, `PUT orders/${id}/quote`, { price: 1_000 });
  await mustRequest(amelie, `PUT me/orders/${id}`, { price: 1_000 });
  await mustRequest(socket, `PUT orders/${id}/state`, { state: "printed" });
  await mustRequest(socket, "POST terminals/hall/card", { number: "C0FFEE" });
  while (/Message \d/.test(await waitForScreen(box, /to print|Message \d/))) await pressKeys(box, "*");
  return { box, jobs };
}

let planted: ReturnType<typeof plantTitles> | undefined;

/** Lists a path for every route that reads, and the searches and reports that can hold a title. */
function listPaths(jobs: readonly string[]): string[] {
  const values: Record<string, readonly string[]> = {
    login: ["amelie"],
    job: jobs,
    report: ["users", "alerts"],
  };
  const paths = Object.entries(contract)
    .filter(
      ([name, { who }]) =>
        name.startsWith("GET") && who === "operator" && !/live$|discovery|ways-in/.test(name),
    )
    .flatMap(([name]) => {
      const [, parameter = ""] = /\{(\w+)\}/.exec(name) ?? [];
      return (values[parameter] ?? ["hall"]).map((value) => name.slice(4).replaceAll(/\{\w+\}/g, value));
    });
  const more = [
    "jobs?ended=true",
    "reports/statement?user=amelie",
    "reports/statement/file?user=amelie&as=csv",
  ];
  return [...paths, ...more.map((path) => `/api/v1/${path}`)];
}

async function findTitledPaths(endpoint: Endpoint, paths: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const path of paths) {
    const { url, token, headers } = endpoint as Extract<Endpoint, { url: string }>;
    const answer = await fetch(url + path, {
      headers: token ? { authorization: `Bearer ${token}` } : { ...headers },
    });
    const bytes = Buffer.from(await answer.arrayBuffer());
    const isZipped = bytes[0] === 0x1f && bytes[1] === 0x8b;
    if ((isZipped ? gunzipSync(bytes) : bytes).includes(secret)) found.push(path.slice("/api/v1/".length));
  }
  return found;
}

async function openKey(box: TestBox, scope: string): Promise<Endpoint> {
  const { token } = await mustRequest(socketOf(box), "POST api-keys", { name: scope, scopes: [scope] });
  return { url: box.ready.http, token };
}

test("only the documented roles and API keys can read job titles, on any route", async () => {
  const { box, jobs } = await (planted ??= plantTitles());
  const paths = listPaths(jobs);
  const screen = "terminals/hall/screen";
  assert.match(JSON.stringify(await mustRequest(socketOf(box), `GET ${screen}`)), new RegExp(secret));
  for (const { name, powers, isLimited, roles, key } of lesserCallers) {
    if (powers.includes("titles") || isLimited || roles?.length === 0) continue;
    const caller = key ? await openKey(box, key) : await signIn(box, `${roles}`, { roles });
    assert.deepEqual(await findTitledPaths(caller, paths), [], name);
  }
  const seen = await findTitledPaths(await signIn(box, "ada", { roles: ["administrator"] }), paths);
  for (const path of [
    "jobs",
    "jobs?ended=true",
    "orders",
    "ledger/entries",
    "ledger/rows",
    "users/amelie/timeline",
    "reports/statement/file?user=amelie&as=csv",
  ])
    assert.ok(seen.includes(path), `an administrator reads the title at ${path}`);
});

test("searching and sorting leak no job title to a technician, not even in the department that they head", async () => {
  const { box, jobs } = await (planted ??= plantTitles());
  const caller = await signIn(box, "theo", { roles: ["technician", "department-head"] });
  const list = async (query: string): Promise<string[]> =>
    (await mustRequest(caller, `GET jobs?${query}`)).jobs.map(({ id }: { id: string }) => id);
  const look = async () => [
    await list("search=dismissal"),
    await list("ended=true&printed=true&search=dismissal"),
    await list("sort=title"),
  ];
  const [printed, ordered, z, a] = jobs;
  assert.deepEqual(await look(), [[], [], [z, a]]);
  assert.deepEqual(await list("ended=true&printed=true&search=amelie"), [ordered, printed]);
  await mustRequest(socketOf(box), "PUT departments/maths", { manager: "theo" });
  assert.deepEqual(await look(), [[], [], [z, a]]);
  assert.deepEqual(await findTitledPaths(caller, listPaths(jobs)), []);
});

test("a title under “Only I can print it” is its owner's alone, while it waits and afterwards", async (t) => {
  const { box } = await startHall(t);
  const amelie = await signIn(box, "amelie", { department: "maths" });
  for (const title of ["printed", "ordered", "deleted", "waiting"])
    await printJob(box.ready.ipp, Buffer.from(title), "amelie", `${secret} ${title}`, [], "text/plain");
  const jobs = (await waitForPricedJobs(box, 4)).toSorted((a, b) => a.number - b.number).map(({ id }) => id);
  for (const job of jobs) await mustRequest(amelie, `PATCH me/jobs/${job}`, { confidential: true });
  const { price } = await mustRequest(socketOf(box), `GET jobs/${jobs[0]}`);
  await mustRequest(amelie, `POST me/jobs/${jobs[0]}/release`, { printer: "hall", shown: price });
  await waitForEndedJobs(box);
  await mustRequest(amelie, "POST me/refund-requests", { job: jobs[0], reason: "smudged" });
  const ada = await signIn(box, "ada", { roles: ["administrator"] });
  await mustRequest(ada, "PUT print-room", { open: true, papers: [], bindings: [] });
  const order = await mustRequest(amelie, "POST me/orders", { job: jobs[1], copies: 2 });
  await mustRequest(ada, `PUT orders/${order.id}/quote`, { price: 1_000 });
  const accepted = await mustRequest(amelie, `PUT me/orders/${order.id}`, { price: 1_000 });
  const made = await mustRequest(ada, `PUT orders/${order.id}/state`, { state: "printed" });
  assert.deepEqual(
    [order.title, accepted.title, made.title],
    [`${secret} ordered`, `${secret} ordered`, "•••"],
  );
  assert.doesNotMatch(JSON.stringify(await mustRequest(amelie, "GET me/messages")), /•••/);
  await mustRequest(ada, `DELETE jobs/${jobs[2]}`);
  await mustRequest(ada, "POST terminals/hall/card", { number: "C0FFEE" });
  for (
    let screen = "";
    !/to print/.test(screen);
    await pressKeys(box, /Message \d/.test(screen) ? "*" : "1")
  ) {
    screen = await waitForScreen(box, /to print|Message \d/);
    assert.ok(!screen.includes(secret), screen);
  }
  for (const caller of [ada, await openKey(box, "administrator")])
    assert.deepEqual(await findTitledPaths(caller, listPaths(jobs)), []);
  const unmoved = await mustRequest(ada, `POST jobs/${jobs[3]}/queue`, { queue: "school" });
  assert.equal(unmoved.title, "•••");
  for (const query of ["search=dismissal", "ended=true&search=dismissal"])
    assert.deepEqual((await mustRequest(ada, `GET jobs?${query}`)).jobs, [], query);
  const own = ["me/jobs", "me/history", "me/statement", "me/messages", "me/orders"];
  assert.deepEqual(
    await findTitledPaths(
      amelie,
      own.map((path) => `/api/v1/${path}`),
    ),
    own,
  );
});

test("a cashier limited to one site sees a till's cash shortage in its history, but not the payments of users from elsewhere", async () => {
  const { box } = await getHall();
  const socket = socketOf(box);
  await mustRequest(socket, "PUT tills/desk", {});
  await mustRequest(socket, "POST tills/desk/opening", { float: 0 });
  const cashier = await signIn(box, "nadia", {
    roles: ["cashier"],
    site: "north",
    scope: { sites: ["north"] },
  });
  for (const login of ["nadia", "amelie"])
    await mustRequest(socket, "POST tills/desk/payments", { login, amount: 10_000 });
  assert.equal((await mustRequest(cashier, "GET tills/desk/lines?limit=1")).lines[0].login, "nadia");
  await mustRequest(socket, "POST tills/desk/count", { cash: 17_000 });
  const { lines } = await mustRequest(cashier, "GET tills/desk/lines?closings=true");
  assert.equal(lines[0].difference, -3_000);
  const operator = await signIn(box, "otto", { roles: ["operator"], scope: { sites: ["north"] } });
  await mustRequest(operator, "GET reports/alerts");
});
