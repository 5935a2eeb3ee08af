// Tests the demo's server for « Voir comme » when its password is secret, as with --lan. A small server stands
// in for the box's sign-in.
import assert from "node:assert/strict";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { startSeeAs } from "#demo/see-as.ts";
import { listenOnLoopback } from "#demo/sinks.ts";

const password = "drawn-at-random";

test("a password-protected demo lets only signed-in users switch accounts, and never reveals the password", async (t) => {
  const box = createServer(async (request, response) => {
    if (request.url === "/admin")
      return void response.writeHead(200, { "content-type": "text/html" }).end("<body></body>");
    if (request.method === "GET")
      return void response.end(JSON.stringify({ login: request.headers.cookie?.split("=")[1] }));
    const typed = (await json(request)) as { login: string; password: string };
    response
      .writeHead(typed.password === password ? 200 : 401, { "set-cookie": `session=${typed.login}` })
      .end();
  });
  const seeAs = await startSeeAs({
    box: `http://127.0.0.1:${await listenOnLoopback(box)}`,
    password,
    isPasswordSecret: true,
  });
  t.after(() => {
    seeAs.close();
    box.close().closeAllConnections();
  });
  const change = (login: string, cookie: string, origin = seeAs.address): Promise<Response> =>
    fetch(`${seeAs.address}/demo/see-as/${login}`, { method: "POST", headers: { cookie, origin } });

  assert.match(seeAs.address, /^http:\/\/127\.0\.0\.1:/);
  assert.equal((await change("bernard", "")).status, 403, "nobody is signed in");
  assert.equal((await change("bernard", "session=guest-1")).status, 403, "a guest never had the password");
  assert.equal((await change("bernard", "session=amelie", "http://elsewhere.example")).status, 403);
  assert.equal((await change("hugo", "session=amelie")).status, 404, "only the accounts of the bar");
  const changed = await change("bernard", "session=amelie");
  assert.deepEqual([changed.status, changed.headers.getSetCookie()], [204, ["session=bernard"]]);
  assert.match(await (await fetch(`${seeAs.address}/admin`)).text(), /see-as\.js/);
  for (const path of ["/admin", "/demo/see-as", "/demo/see-as.js"])
    assert.ok(!(await (await fetch(seeAs.address + path)).text()).includes(password));
});
