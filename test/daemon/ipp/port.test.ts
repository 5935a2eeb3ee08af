// Tests plain HTTP and TLS on one IPP port, with CUPS's ipptool and with clients that misbehave.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { issueCertificate, makeAuthority } from "#features/network/certificates/authority.ts";
import type { IppServerOptions } from "#ipp/server/server.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { fixedTls } from "#test/fakes/tls.ts";
import { needs } from "#test/setup/tools.ts";
import { MemoryService, sendIpp, startIppServer } from "./ipp-client.ts";

const run = promisify(execFile);
const query = { code: operations.getPrinterAttributes, printer: "/ipp/print" };
const upgradeRequest = "OPTIONS * HTTP/1.1\r\nHost: box\r\nConnection: Upgrade\r\nUpgrade: TLS/1.2\r\n\r\n";

async function startPort(t: TestContext, options: Partial<IppServerOptions> = {}): Promise<number> {
  const tools = { clock: systemClock, random: systemRandom };
  const { key, chain: cert } = await issueCertificate(
    await makeAuthority("box", tools),
    { dns: ["localhost"], ip: [] },
    tools,
  );
  const service = new MemoryService();
  service.addQueue("main");
  return startIppServer(
    service,
    { tls: fixedTls({ key, cert }), web: () => ({ scheme: "https", port: 443 }), ...options },
    t,
  );
}

/** Sends bytes, and returns all that the server sends until it closes the connection. */
async function readUntilClosed(port: number, sent: string): Promise<string> {
  const socket = connect(port, "127.0.0.1");
  let received = "";
  socket.on("data", (chunk) => (received += chunk)).on("error", () => undefined);
  if (sent !== "") socket.write(sent);
  await once(socket, "close");
  return received;
}

/** Returns the security of the URI that ipptool reached, as the box reports it. */
async function askIpptool(...args: string[]): Promise<string | undefined> {
  const { stdout } = await run("ipptool", ["-tv", ...args, "get-printer-attributes.test"], {
    timeout: 30_000,
    killSignal: "SIGKILL",
  });
  return /uri-security-supported \(.*\) = (\w+)/.exec(stdout)?.[1];
}

test("CUPS can use one port for plain IPP, direct TLS and an upgrade to TLS", {
  skip: needs("ipptool"),
}, async (t) => {
  const place = `127.0.0.1:${await startPort(t)}/ipp/print`;
  assert.equal(await askIpptool(`ipp://${place}`), "none");
  assert.equal(await askIpptool(`ipps://${place}`), "tls");
  assert.equal(await askIpptool("-E", "-T", "30", `ipp://${place}`), "tls");
});

test("a request to upgrade to another protocol is answered without upgrading", async (t) => {
  const headers = { connection: "Upgrade", upgrade: "h2c" };
  assert.equal((await sendIpp(await startPort(t), { ...query, headers })).status, statuses.ok);
});

test("a plaintext request pipelined behind a TLS upgrade is never executed", async (t) => {
  assert.equal(
    await readUntilClosed(await startPort(t), `${upgradeRequest}GET / HTTP/1.1\r\nHost: box\r\n\r\n`),
    "",
  );
});

test("a silent client, a broken handshake and endless headers lose their connection", async (t) => {
  const port = await startPort(t, { limits: { headMs: 100 } });
  assert.equal(await readUntilClosed(port, ""), "");
  assert.doesNotMatch(await readUntilClosed(port, "\x16\x03\x01\x00\x04nope"), /HTTP/);
  assert.match(await readUntilClosed(port, "POST / HTTP/1.1\r\n"), /^HTTP\/1.1 400/);
});

test("a TLS-only port does not answer plaintext requests", async (t) => {
  const port = await startPort(t, { onlyTls: true });
  assert.doesNotMatch(await readUntilClosed(port, upgradeRequest), /HTTP/);
  assert.equal((await sendIpp(port, { ...query, secure: true })).status, statuses.ok);
});
