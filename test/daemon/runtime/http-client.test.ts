// Tests the HTTP client against servers on loopback, and through Debian's tinyproxy.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer, type RequestListener, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { issueCertificate, makeAuthority } from "#features/network/certificates/authority.ts";
import { systemClock } from "#runtime/clock.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { asFetch, readText } from "#runtime/outgoing/http-client.ts";
import { chooseRoute } from "#runtime/outgoing/proxy-routing.ts";
import { systemRandom } from "#runtime/random.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";
import { startProxy } from "#test/fakes/site-servers.ts";
import { needs, toolPath } from "#test/setup/tools.ts";

const get = { method: "GET" } as const;
const loopback = async () => [{ address: "127.0.0.1", family: 4 }];
const unknownName = () => Promise.reject(Object.assign(new Error("not found"), { code: "ENOTFOUND" }));
const echoHost: RequestListener = (request, response) => void response.end(request.headers.host);

async function listen(t: TestContext, server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => {
    server.close();
    server.closeAllConnections();
  });
  return (server.address() as AddressInfo).port;
}

async function listenWithTls(t: TestContext, name: string): Promise<{ port: number; authority: string }> {
  const tools = { clock: systemClock, random: systemRandom };
  const authority = await makeAuthority("the school", tools);
  const { key, chain } = await issueCertificate(authority, { dns: [name], ip: [] }, tools);
  return {
    port: await listen(t, createTlsServer({ key, cert: chain }, echoHost)),
    authority: authority.chain,
  };
}

/** Starts tinyproxy with these configuration lines. */
async function startTinyproxy(t: TestContext, lines: readonly string[]): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "quoin-proxy-"));
  const port = await freePort();
  await writeFile(
    join(folder, "conf"),
    [`Port ${port}`, "Listen 127.0.0.1", "LogLevel Info", ...lines, ""].join("\n"),
  );
  const child = spawn(toolPath("tinyproxy") ?? "", ["-d", "-c", join(folder, "conf")], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  t.after(() => {
    child.kill("SIGKILL");
    return rm(folder, { recursive: true });
  });
  let log = "";
  child.stdout.on("data", (chunk) => (log += chunk));
  while (!log.includes("Accepting connections")) await once(child.stdout, "data");
  return `127.0.0.1:${port}`;
}

test("the HTTP client accepts a server only with a trusted certificate for its host name", async (t) => {
  const { port, authority } = await listenWithTls(t, "cloud.school.example");
  const http = testHttpClient({ resolve: loopback });
  const address = `https://cloud.school.example:${port}/`;
  assert.equal((await http.send(address, { ...get, authority })).text, `cloud.school.example:${port}`);
  await assert.rejects(http.send(address, get), { code: /SELF_SIGNED|UNABLE_TO/ });
  await assert.rejects(http.send(`https://other.example:${port}/`, { ...get, authority }), {
    code: "ERR_TLS_CERT_ALTNAME_INVALID",
  });
});

test("the HTTP client works through a real proxy for TLS and plain HTTP, and reports its refusal", {
  skip: needs("tinyproxy"),
}, async (t) => {
  const { port, authority } = await listenWithTls(t, "api.example");
  const plainPort = await listen(t, createServer(echoHost));
  // Forward to a second proxy that maps every host name to loopback, because tinyproxy cannot resolve the
  // test names.
  const internet = await startProxy();
  t.after(() => internet.close());
  const upstreams = [
    `Upstream http ${internet.at} "api.example"`,
    `Upstream http 127.0.0.1:${plainPort} "hooks.example"`,
  ];
  const proxy = await startTinyproxy(t, [`ConnectPort ${port}`, ...upstreams]);
  const http = testHttpClient({ settings: () => ({ proxy, withoutProxy: [] }), resolve: unknownName });
  assert.equal(
    (await http.send(`https://api.example:${port}/`, { ...get, authority })).text,
    `api.example:${port}`,
  );
  assert.equal((await http.send("http://hooks.example/", get)).text, "hooks.example");
  await assert.rejects(http.send(`https://api.example:${port}/`, get), { code: /SELF_SIGNED|UNABLE_TO/ });
  await assert.rejects(http.send("https://api.example/", get), { code: "ERR_PROXY_REFUSED", message: /403/ });
});

test("the proxy is used for the internet, and never for the site's own addresses", async () => {
  const names: Record<string, string> = {
    "api.provider.example": "203.0.113.9",
    "cas.school.example": "10.1.2.3",
    "cas.university.example": "198.51.100.7",
    "files.campus.example": "203.0.113.10",
    "notcampus.example": "203.0.113.11",
    intranet: "203.0.113.12",
    "nas.local": "203.0.113.13",
  };
  const resolve = async (host: string) =>
    names[host] ? [{ address: names[host], family: 4 }] : unknownName();
  const settings = () => ({ proxy: "proxy:3128", withoutProxy: ["*.campus.example", "198.51.100.0/24"] });
  const parts = {
    settings,
    resolve,
    closedAt: (port: number) => new Guard().atWeb(port),
    clock: systemClock,
  };
  const isProxied = async (host: string): Promise<boolean> =>
    "proxy" in (await chooseRoute(parts, new URL(`https://${host}/`)));
  for (const host of [
    "api.provider.example",
    "unknown.example",
    "notcampus.example",
    "203.0.113.9",
    "[2001:db8::1]",
  ]) {
    assert.equal(await isProxied(host), true, host);
  }
  const own = [
    "cas.school.example",
    "cas.university.example",
    "files.campus.example",
    "intranet",
    "nas.local",
  ];
  for (const host of [...own, "127.0.0.1", "[::1]", "192.168.1.9", "[fd12::1]", "[::ffff:10.0.0.1]"]) {
    assert.equal(await isProxied(host), false, host);
  }
  const clock = new ManualClock(0);
  const route = chooseRoute(
    { ...parts, clock, resolve: () => new Promise(() => undefined) },
    new URL("https://api.provider.example/"),
  );
  clock.advance(2_000);
  assert.deepEqual(await route, { proxy: "proxy:3128" }, "a silent name server leaves the name to the proxy");
});

test("requests to the box's own ports are refused by address or name, after a redirect or by proxy", async (t) => {
  let reached = 0;
  const own = await listen(
    t,
    createServer((_, response) => void response.end(String(++reached))),
  );
  const other = await listen(
    t,
    createServer(
      (_, response) => void response.writeHead(302, { location: `http://127.0.0.1:${own}/` }).end(),
    ),
  );
  const guard = new Guard();
  guard.addOwnPorts([own]);
  const blocked = { code: "ERR_IP_BLOCKED" };
  for (const proxy of [undefined, `127.0.0.1:${other}`]) {
    const http = testHttpClient({ resolve: loopback, settings: () => ({ proxy, withoutProxy: [] }) }, guard);
    await assert.rejects(http.send(`http://127.0.0.1:${own}/`, get), blocked);
    await assert.rejects(http.send(`http://innocent.example:${own}/`, get), blocked);
    await assert.rejects(http.send(`http://127.0.0.1:${other}/`, { ...get, maxRedirects: 1 }), blocked);
    assert.equal(
      (await http.send(`http://127.0.0.1:${other}/`, get)).status,
      302,
      "redirects are followed only on request",
    );
  }
  assert.equal(reached, 0);
});

test("endless, very slow and missing HTTP responses end in an error", async (t) => {
  const requestArrived = Promise.withResolvers<void>();
  const server = createServer((request, response) => {
    if (request.url === "/endless") return void response.write(Buffer.alloc(2 * 1024 * 1024));
    if (request.url === "/dripping") response.write("a");
    requestArrived.resolve();
  });
  const origin = `http://127.0.0.1:${await listen(t, server)}`;
  const clock = new ManualClock(0);
  const http = testHttpClient({ clock });
  await assert.rejects(http.send(`${origin}/endless`, get), { code: "ERR_TOO_LARGE" });
  assert.equal(await readText(await http.open(`${origin}/endless`, get), 1000), undefined);
  const waiting = ["dripping", "silent"].map((path) =>
    assert.rejects(http.send(`${origin}/${path}`, get), { code: "ETIMEDOUT" }),
  );
  await requestArrived.promise;
  clock.advance(10_000);
  await Promise.all(waiting);
});

test("the box's HTTP client posts form bodies, and sends a URL's credentials as Basic authentication", async (t) => {
  const server = createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray()).toString();
    response
      .writeHead(201, { "x-seen": request.headers.authorization ?? request.headers["content-type"] })
      .end(body);
  });
  const host = `127.0.0.1:${await listen(t, server)}`;
  const http = testHttpClient();
  const response = await asFetch(http)(`http://${host}/`, {
    method: "POST",
    body: new URLSearchParams({ name: "é" }),
  });
  assert.deepEqual([response.status, await response.text()], [201, "name=%C3%A9"]);
  assert.match(response.headers.get("x-seen") ?? "", /^application\/x-www-form-urlencoded/);
  assert.equal((await http.send(`http://a:b%40c@${host}/`, get)).headers["x-seen"], `Basic ${btoa("a:b@c")}`);
});
