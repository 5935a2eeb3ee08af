// A school with the sites north and south, on which a lesser role acts. Every record of the south has the
// word `southern` in it or belongs to somebody who has.
import assert from "node:assert/strict";
import type { SourceName, UserId } from "#domain/ids.ts";
import { type Endpoint, requestApi, type ServedBox, signInBrowser } from "../api-fixture.ts";
import type { LesserCaller } from "./callers.ts";

/** Is in the title of every document that belongs to neither the caller nor their ally. */
export const secretTitle = "Dismissal";

/**
 * `actor` is the caller, and `ally` does what they ask. `root` administers everything and `warden` is cashier
 * and auditor everywhere; both belong to the north, so that only their roles protect them.
 */
const people = {
  actor: ["north", "maths"],
  ally: ["north", "maths"],
  nora: ["north", "maths"],
  root: ["north", "maths"],
  warden: ["north", "maths"],
  "southern-sam": ["south", "letters"],
  "southern-sue": ["south", "letters"],
  clerk: ["south", "letters"],
} as const;

export type Login = keyof typeof people;
export const logins = Object.keys(people) as Login[];

export interface School {
  readonly served: ServedBox;
  readonly ids: Readonly<Record<Login, UserId>>;
  readonly caller: Endpoint;
  readonly ally: Endpoint;
}

let requests = 0;

/** Sends a request that has to succeed, and returns its answer. */
export async function mustRequest(endpoint: Endpoint, line: string, body?: unknown) {
  const [method = "", path = ""] = line.split(" ");
  const headers = { "idempotency-key": `furnishing-${++requests}` };
  const answer = await requestApi(endpoint, method, `/api/v1/${path}`, { body, headers });
  assert.equal(answer.status, 200, `${line}: ${answer.text}`);
  return answer.json;
}

export async function furnishSchool(served: ServedBox, caller: LesserCaller): Promise<School> {
  const ask = (line: string, body?: unknown) => mustRequest(served.socket, line, body);
  await ask("PUT prices/default", { mono: 500, color: 2000 });
  await ask("PUT printers/hall", { uri: "folder:/srv/hall", site: "north" });
  await ask("PUT printers/southern-laser", { uri: "folder:/srv/laser", site: "south" });
  await ask("PUT queues/main", { mode: "pull", printers: ["hall", "southern-laser"], makeDefault: true });
  await ask("PUT terminals/hall", { printers: ["hall"] });
  await ask("PUT terminals/southern-door", { printers: ["southern-laser"] });
  await ask("PUT transfers", { open: true });
  await ask("PUT print-room", { open: true, papers: [], bindings: [] });
  const ids = {} as Record<Login, UserId>;
  for (const login of logins) {
    const [site, department] = people[login];
    ids[login] = (await ask("POST users", { login, limited: true, site, department })).id;
    await ask(`POST users/${login}/cards`, { number: `CA4D000${logins.indexOf(login)}` });
    await ask(`POST users/${login}/top-ups`, { amount: 50_000, reason: "cash" });
  }
  await ask("PUT departments/maths", { manager: "actor" });
  await signInBrowser(served, "root", ["administrator"]);
  await signInBrowser(served, "warden", ["cashier", "auditor"]);
  await furnishTills(served);
  const source = { name: "pupils" as SourceName, kind: "list", options: { file: "pupils" } } as const;
  served.box.world.must({ name: "set-source", by: { kind: "operator", name: "cli" }, source });
  for (const login of ["actor", "ally", "nora", "southern-sam"] as const)
    await furnishJobs(served, login, ids[login]);
  const ally = await signInBrowser(served, "ally");
  if (caller.key === undefined)
    return { served, ids, ally, caller: await signInBrowser(served, "actor", caller.roles, caller.scope) };
  const { token } = await ask("POST api-keys", { name: "program", scopes: [caller.key] });
  return { served, ids, ally, caller: { url: served.api.addresses.http, token } };
}

/** The till `desk` is free, and a cashier of the south has `annex` open. Both took money from the south. */
async function furnishTills(served: ServedBox): Promise<void> {
  const clerk = await signInBrowser(served, "clerk", ["cashier"], { sites: ["south"] });
  for (const till of ["desk", "annex"]) {
    await mustRequest(served.socket, `PUT tills/${till}`, { paysOut: true });
    await mustRequest(clerk, `POST tills/${till}/opening`, { float: 100_000 });
    for (const login of ["southern-sam", "southern-sue"])
      await mustRequest(clerk, `POST tills/${till}/payments`, { login, amount: 10_000 });
  }
  await mustRequest(clerk, "POST tills/desk/count", { cash: 120_000 });
}

/** Gives a person waiting jobs, an order, and a printed job for which they ask for a refund. */
async function furnishJobs(served: ServedBox, login: Login, user: UserId): Promise<void> {
  const title = login === "actor" || login === "ally" ? "Homework" : secretTitle;
  const browser = await signInBrowser(served, login);
  const [printed, ordered] = [1, 2, 3, 4].map((n) => served.box.hold(`${title} ${n}`, user).id);
  const printer = login === "southern-sam" ? "southern-laser" : "hall";
  await mustRequest(served.socket, `POST jobs/${printed}/release`, { printer });
  await mustRequest(browser, "POST me/orders", { job: ordered, copies: 2 });
  await mustRequest(browser, "POST me/refund-requests", { job: printed, reason: "smudged" });
}
