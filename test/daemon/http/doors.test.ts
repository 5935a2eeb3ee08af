// Tests authorisation. Every API route is called with every role, through each of the box's HTTP listeners.
// Also tests the forms of access that must be refused.
import assert from "node:assert/strict";
import { request } from "node:http";
import { test } from "node:test";
import { contract } from "#contract.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import {
  bindScreen,
  type Endpoint,
  requestApi,
  signInBrowser,
  startFurnishedApi,
  startTestApi,
} from "./api-fixture.ts";
import { pageCallers, routeCallers } from "./callers.ts";

const matrix = { ...routeCallers, ...pageCallers };

/** A director may call what an auditor shares with an operator, a cashier or a department's head. */
const admitsDirector = (allowed: string): boolean => allowed.includes("u") && /[och]/.test(allowed);

test("a director reads every report and budget, and sends nothing but a search, a trial and an export", () => {
  const routes = Object.entries(routeCallers);
  const admitted = routes.flatMap(([route, allowed]) => (admitsDirector(allowed) ? [route] : []));
  assert.deepEqual(admitted.filter((route) => !route.startsWith("GET ")).sort(), [
    "POST /api/v1/limits/trial",
    "POST /api/v1/report-files",
    "POST /api/v1/search",
    // It undoes only one's own changes, and a director makes none.
    "POST /api/v1/undo",
  ]);
  for (const [route] of routes)
    if (/^GET \/api\/v1\/(reports|budget|overview)/.test(route)) assert.ok(admitted.includes(route), route);
});

// Every caller at every route takes over a minute of processor time, and four times as long on a busy machine.
test("every route admits exactly the callers in the permission matrix", { timeout: 480_000 }, async () => {
  await using it = await startFurnishedApi();
  const trust = [
    "trust/quoin.pem",
    "trust/quoin.crt",
    "trust/quoin.mobileconfig",
    ".well-known/security.txt",
    ".well-known/acme-challenge/{token}",
  ];
  const profile = "add/{queue}/{token}/quoin.mobileconfig";
  const pages = ["", "healthz", "readyz", "metrics", "api/openapi.json", ...trust, profile].map(
    (path) => `GET /${path}`,
  );
  assert.deepEqual(
    [...Object.keys(contract), ...pages].sort(),
    Object.keys(matrix).sort(),
    "the matrix lists every route and no other",
  );
  const doors: Record<string, () => Promise<Endpoint>> = {
    a: async () => ({ url: it.api.addresses.http }),
    p: () => signInBrowser(it, "amelie"),
    m: () => signInBrowser(it, "bernard", ["administrator"]),
    l: () => signInBrowser(it, "lydia", ["administrator"], { sites: ["lyon"] }),
    o: () => signInBrowser(it, "olga", ["operator"]),
    c: () => signInBrowser(it, "carl", ["cashier"]),
    h: () => signInBrowser(it, "hanna", ["department-head"]),
    n: () => signInBrowser(it, "nils", ["technician"]),
    u: () => signInBrowser(it, "uma", ["auditor"]),
    d: () => signInBrowser(it, "dora", ["director"]),
    k: () => bindScreen(it, "hall"),
    t: async () => it.web,
    s: async () => it.socket,
  };
  // Counts the commands that the box has proposed, except "end-run". An earlier, permitted request can start
  // a directory import, and that import sends "end-run" by itself some time later.
  const proposed = (): number => it.box.proposals.filter(({ name }) => name !== "end-run").length;
  const opened = new Map<string, Endpoint>();
  // The quick run tries nobody, a user, an operator, a cashier and an auditor.
  const callers = Object.entries(doors).filter(([role]) => "apocu".includes(role) || !leaveForRest());
  for (const [route, allowed] of Object.entries(matrix)) {
    const [method = "", path = ""] = route.split(" ");
    for (const [role, open] of callers) {
      const endpoint = opened.get(role) ?? (await open());
      // This route signs the caller out, so the session cannot be reused.
      if (route === "DELETE /api/v1/session") opened.delete(role);
      else opened.set(role, endpoint);
      const before = proposed();
      const response = await requestApi(
        endpoint,
        method,
        path.replace(/\{\w+\}/g, "nobody"),
        method === "GET" || method === "DELETE" ? { leave: true } : { body: {} },
      );
      // A site's administrator who is refused a thing that is not theirs was admitted to its route.
      const isNotTheirs = role === "l" && response.json?.with?.shared !== undefined;
      const shut = response.status === 401 || (response.status === 403 && !isNotTheirs);
      // A route that is open to any signed-in user ("p") is also open to every staff role, each of which is
      // one letter of "lochnud".
      const may =
        (role === "d" ? admitsDirector(allowed) : allowed.includes(role)) ||
        (allowed.includes("p") && "lochnud".includes(role));
      assert.equal(!shut, may, `${role} at ${route}: ${response.status}`);
      if (shut) {
        assert.equal(proposed(), before, `${role} at ${route} changed something`);
        assert.match(String(response.headers["content-type"]), /problem\+json/);
        assert.match(response.json.detail, /^[A-Z].*\.$/);
      }
    }
  }
});

test("cross-site requests and foreign host names are rejected before the body is read", async () => {
  await using it = await startTestApi();
  const post = (headers: Record<string, string>) =>
    requestApi(it.web, "POST", "/api/v1/users", { body: { login: "ann" }, headers });
  assert.equal((await post({ origin: "https://evil.example" })).json.code, "foreign-origin");
  assert.equal((await post({ origin: "null" })).json.code, "foreign-origin");
  assert.equal((await post({ host: "rebound.example" })).json.code, "unknown-host");
  const page = await post({ host: "rebound.example", accept: "text/html" });
  assert.deepEqual([page.status, page.headers["content-type"]], [403, "text/plain; charset=utf-8"]);
  assert.equal((await post({ host: "box.evil.example:8080" })).json.code, "unknown-host");
  assert.equal(it.box.proposals.length, 0);
  assert.equal((await post({ origin: it.api.addresses.http })).status, 200, "its own pages may");
  for (const host of ["corridor", "corridor.local:8080", "localhost", "[::1]:80", "192.0.2.4"])
    assert.equal(
      (await requestApi(it.web, "GET", "/api/v1/status", { headers: { host } })).status,
      200,
      host,
    );
});

test("an oversized or non-JSON API request body is refused with a problem+json error", async () => {
  await using it = await startTestApi();
  const big = await requestApi(it.web, "POST", "/api/v1/users", {
    body: { login: "ann", name: "x".repeat(70_000) },
  });
  assert.equal(big.status, 413);
  const nonsense = await requestApi(it.web, "POST", "/api/v1/users", { raw: "{login" });
  assert.equal(nonsense.status, 400);
  assert.equal(nonsense.json.code, "bad-input");
  const form = await requestApi(it.web, "POST", "/api/v1/users", {
    raw: "login=ann",
    headers: { "content-type": "application/x-www-form-urlencoded" },
  });
  assert.equal(form.status, 415);
  assert.equal(it.box.proposals.length, 0);
});

test("a client that never finishes its HTTP headers is dropped without blocking others", async () => {
  await using it = await startTestApi();
  const slow = request(new URL(it.api.addresses.http), {
    method: "POST",
    headers: { "content-length": "10" },
  });
  slow.on("error", () => undefined);
  slow.flushHeaders();
  assert.equal((await requestApi(it.web, "GET", "/api/v1/status")).status, 200);
  slow.destroy();
});
