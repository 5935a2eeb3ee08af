// Tests with CUPS on another machine, and tcpdump on the cable, that nothing crosses the network in clear.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { startNeighbour } from "#test/fakes/neighbour.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, removeDirectory, startBoxProcess, until } from "../support/box-process.ts";

const skip = needs(
  "root",
  "avahi-daemon",
  "dbus-daemon",
  "ip",
  "unshare",
  "lp",
  "ipptool",
  "curl",
  "tcpdump",
);
const run = promisify(execFile);

/** A page whose text can be found in the file's bytes. */
const buildPage = (text: string): string =>
  `%!PS\n/Helvetica 12 selectfont 72 720 moveto (${text}) show showpage\n`;

test("another machine's documents, titles and passwords cross encrypted, unless it was allowed otherwise", {
  skip,
  timeout: 240_000,
}, async (t) => {
  const { under, beside, address } = await startNeighbour(t);
  const args = ["--http", "0.0.0.0:80", "--https", "0.0.0.0:443", "--ipp", "0.0.0.0:631"];
  const box = await startBoxProcess({ under, args });
  const [enter = "", ...there] = beside;
  const file = join(box.data, "cable.pcap");
  const tcpdump = spawn(enter, [
    ...there,
    ...`tcpdump -i quoin1 --immediate-mode -U -Z root -w ${file}`.split(" "),
  ]);
  t.after(async () => {
    tcpdump.kill("SIGKILL");
    await box.kill();
    await removeDirectory(box.data);
  });
  await once(tcpdump.stderr, "data");
  await furnishBox(box, "ipp://192.0.2.99/ipp/print");
  const password = "marked-pass-phrase";
  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  // CUPS remembers the certificates that it has seen in these folders.
  const home = { HOME: box.data, CUPS_SERVERROOT: box.data, PATH: process.env["PATH"] };
  const runThere = async (command: readonly string[], env = {}): Promise<string> =>
    (await run(enter, [...there, ...command], { env: { ...home, ...env }, timeout: 60_000 })).stdout;
  const askStatus = (...request: string[]): Promise<string> =>
    runThere([
      "curl",
      "-sk",
      "--noproxy",
      "*",
      "-o",
      "/dev/null",
      "-w",
      "%{http_code} %{redirect_url}",
      ...request,
    ]);
  const page = join(box.data, "page.ps");
  const queue = `ipp://${address}/ipp/print/school`;
  const printByLp = (title: string) =>
    runThere(["lp", "-h", address, "-d", "school", "-U", "amelie", "-t", title, page]);
  const listDevices = () => box.client.call("GET /api/v1/plain-printing", {});

  await writeFile(page, buildPage("marked-text"));
  await printByLp("marked-title by lp");
  const backend = ["/usr/lib/cups/backend/ipp", "1", "amelie", "marked-title by a queue", "1", "", page];
  await runThere(backend, {
    DEVICE_URI: `${queue}?waitjob=false&waitprinter=false`,
    CONTENT_TYPE: "application/postscript",
  });
  assert.match(
    await runThere(["ipptool", "-tv", queue, "get-printer-attributes.test"]),
    /uri-security-supported \(keyword\) = tls\n/,
  );
  assert.equal((await box.client.call("GET /api/v1/jobs", {})).jobs.length, 2);
  assert.equal(await askStatus(`http://${address}/admin`), `307 https://${address}/admin`);
  const webSocket = [
    "-H",
    "Connection: Upgrade",
    "-H",
    "Upgrade: websocket",
    `http://${address}/api/v1/live`,
  ];
  assert.equal(await askStatus(...webSocket), "403 ");
  const signIn = ["--json", JSON.stringify({ login: "amelie", password }), "-H", "quoin-csrf: none"];
  assert.match(await askStatus(...signIn, `https://${address}/api/v1/session`), /^20/);

  // A client that does not switch to TLS.
  const plainIpp = [
    "-H",
    "Content-Type: application/ipp",
    "-d",
    "",
    `http://${address}:631/ipp/print/school`,
  ];
  assert.equal(await askStatus(...plainIpp), "426 ");
  const device = await until("the device is named", async () => (await listDevices()).refused[0]?.address);
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  assert.equal(findings.find(({ code }) => code === "plain-device")?.subject, device);
  await box.quoin("plain-printing", "allow", device);
  await writeFile(page, buildPage("readable-text"));
  await printByLp("readable-title");
  const cable = await until("the allowed job is captured", async () => {
    const captured = await readFile(file, "latin1");
    return captured.includes("readable-text") ? captured : undefined;
  });
  assert.deepEqual(cable.match(/marked-[\w -]+/g), null);
  await box.quoin("plain-printing", "remove", device);
  assert.equal(await askStatus(...plainIpp), "426 ");
});
