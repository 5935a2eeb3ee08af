// Sends every route as the administrator of one site, and of one department. What they send for the south changes
// nothing and tells no name, though the box's owner succeeds with it. What they send for the north works.
import assert from "node:assert/strict";
import { test } from "node:test";
import { contract } from "#contract.ts";
import type { Route } from "#http/route.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { type ApiAnswer, type Endpoint, requestApi, signInBrowser, startTestApi } from "../api-fixture.ts";
import { routeCallers } from "../callers.ts";
import { furnishSchool, mustRequest, type School } from "../lesser-roles/school.ts";
import type { ShortName, Side, Trial } from "./trial.ts";
import { trials, triedApart } from "./trials.ts";

const routes: Readonly<Record<string, Route>> = contract;
const admitted = Object.entries(routeCallers).flatMap(([name, callers]) =>
  routes[name]?.who === "operator" && callers.includes("l") ? [name.replace("/api/v1", "") as ShortName] : [],
);
const unlisted = admitted.filter((name) => !(name in trials || triedApart.includes(name)));

test("every change that a site's administrator may send has a trial", () => {
  assert.deepEqual(
    unlisted.filter((name) => !name.startsWith("GET ")),
    [],
  );
});

const places = [
  {
    login: "nora",
    colleague: "ally",
    site: "north",
    department: "maths",
    printer: "hall",
    digits: "40719253",
  },
  {
    login: "southern-sam",
    colleague: "southern-sue",
    site: "south",
    department: "letters",
    printer: "southern-laser",
    digits: "83920617",
  },
] as const;

let requestCount = 0;

async function openSide({ served, ids, caller }: School, place: (typeof places)[number]) {
  const { world, hold } = served.box;
  const id = ids[place.login];
  const answers = new Map<ShortName, ApiAnswer>();
  const sentKeys = new Map<ShortName, string>();
  const side: Side = {
    ...place,
    id,
    printed: [hold("Essay", id).id, hold("Essay", id).id],
    lastPayment: () => world.rows.findLast((row) => row.kind === "top-up" && row.user === id)?.id,
    waiting: hold("Essay", id).id,
    order: world.scan("/q/order/").find(({ user }) => user === id)?.id ?? "",
    reservation: world.scan("/q/refund/").find(({ user }) => user === id)?.reservation ?? "",
    box: served.box,
    asOwner: (line, body) => mustRequest(served.socket, line, body),
    asAdministrator: (line, body) => mustRequest(place.site === "north" ? caller : served.socket, line, body),
    asPerson: async (line, body) => mustRequest(await signInBrowser(served, place.login), line, body),
    keyOf: (name) => sentKeys.get(name),
    holdJob: () => hold("Essay", id).id,
    answerOf: (name) => answers.get(name)?.json,
  };
  for (const job of side.printed)
    await mustRequest(served.socket, `POST jobs/${job}/release`, { printer: place.printer });
  await mustRequest(served.socket, `PUT tills/${place.site}`, { paysOut: true });
  await mustRequest(served.socket, `PUT quotas/department/${place.department}`, { amount: 100_000 });
  const send = async (endpoint: Endpoint, name: ShortName, { params, query = "", body, raw }: Trial) => {
    const [method = "", template = ""] = name.split(" ");
    const values: Record<string, unknown> = {
      ...side,
      job: side.waiting,
      ...Object.fromEntries(
        ["till", "queue", "terminal", "copier", "price"].map((kind) => [kind, side.site]),
      ),
      report: "users",
      ...params,
    };
    const path = template.replaceAll(/\{(\w+)\}/g, (_, part: string) =>
      encodeURIComponent(String(values[part])),
    );
    const headers = {
      "idempotency-key": `own-reach-${++requestCount}`,
      ...(raw && { "content-type": "text/csv" }),
    };
    const answer = await requestApi(endpoint, method, `/api/v1${path}?${query}`, {
      headers,
      ...(raw ? { raw } : { body }),
    });
    answers.set(name, answer);
    sentKeys.set(name, headers["idempotency-key"]);
    return { ...answer, sent: JSON.stringify([path, body, raw]) };
  };
  return { send, prepare: async (name: ShortName): Promise<Trial> => trials[name]?.(side) ?? {} };
}

for (const scope of [{ sites: ["north"] }, { departments: ["maths"] }])
  test(`every route works within ${Object.values(scope)} for its administrator, and none outside`, {
    skip: leaveForRest(),
  }, async () => {
    await using served = await startTestApi();
    const school = await furnishSchool(served, {
      name: "actor",
      powers: [],
      isLimited: true,
      roles: ["administrator"],
      scope,
    });
    // With these, the place needs longer codes than the north alone would.
    for (const n of [1, 2, 3, 4])
      await mustRequest(served.socket, "POST users", { login: `southern-s${n}`, site: "south" });
    const [north, south] = [await openSide(school, places[0]), await openSide(school, places[1])];
    const findings: string[] = [];
    // Printers belong to sites, so the administrator of a department sees them all.
    const hidden = scope.sites ? /southern-\w+/g : /southern-s\w+/g;
    for (const name of [...(Object.keys(trials) as ShortName[]), ...unlisted]) {
      // Each of these starts a thread, and is limited like the list or the import beside it.
      const isCostly =
        /\/file$|sheets$/.test(name) || (name.endsWith("/preview") && (await north.prepare(name)).raw);
      if (isCostly && !scope.sites && !name.includes("budget-statements")) continue;
      for (const side of /^GET [^{]*$/.test(name) ? [north] : [south, north]) {
        const trial = await side.prepare(name);
        const isInReach =
          side === north ? !trial.only || trial.only in scope : trial.isSeenByDepartments && !scope.sites;
        const expectSuccess = (who: string, { status, json, text }: ApiAnswer): void => {
          if (
            status !== (trial.status ?? 200) ||
            [json?.failed, json?.refused, json?.skipped].some((list) => list?.length)
          )
            findings.push(`${name} fails for ${who}: ${status} ${text.slice(0, 300)}`);
        };
        if (isInReach || !trial.isOwn) {
          const before = new Map(served.box.world.records);
          const answer = await side.send(school.caller, name, trial);
          const after = served.box.world.records;
          const changed = [...before.keys(), ...after.keys()].find(
            (key) => /^\/q\/(?!session)/.test(key) && before.get(key)?.value !== after.get(key)?.value,
          );
          const learnt = answer.text.match(hidden)?.find((each) => !answer.sent.includes(each));
          if (learnt) findings.push(`${name} names ${learnt}`);
          if (isInReach) expectSuccess("the administrator", answer);
          else if (changed) findings.push(`${name} changes ${changed}`);
          else if (
            answer.status === 200 &&
            /\{(login|job|batch|import|mail|scan|copier|number|invoice|file)\}|card-readings/.test(name)
          )
            findings.push(`${name} answers outside`);
        }
        if (!isInReach && !isCostly && name in trials)
          expectSuccess("the owner", await side.send(served.socket, name, trial));
      }
    }
    assert.deepEqual(findings, []);
  });
