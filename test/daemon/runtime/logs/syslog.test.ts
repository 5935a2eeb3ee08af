// Tests forwarding the log to a syslog server: Debian's rsyslogd parses it, buffering is bounded while the
// server is down, and the console can test it.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { defaultConfig } from "#config/index.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { forwardLog } from "#runtime/logs/log-forwarding.ts";
import { createSecurityEvents } from "#runtime/logs/security-events.ts";
import {
  formatSyslogMessage,
  maxQueuedLogLines,
  openSyslog,
  syslogRetryMs,
  testSyslog,
} from "#runtime/logs/syslog.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs, toolPath } from "#test/setup/tools.ts";

const boxName = (): string => "hall";
const trySending = (address: string) => testSyslog({ address, boxName, clock: systemClock });

/** Starts an rsyslogd on loopback that writes out the fields that it parsed. */
async function startRsyslog(t: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "quoin-syslog-"));
  const port = await freePort();
  const config = join(folder, "rsyslog.conf");
  const file = join(folder, "messages");
  const fields =
    "%inputname%|%protocol-version%|%syslogfacility-text%.%syslogseverity-text%|%hostname%|%app-name%|%msgid%|%msg%";
  const inputs = ["imudp", "imtcp"].map(
    (type) => `module(load="${type}") input(type="${type}" address="127.0.0.1" port="${port}")\n`,
  );
  const output = `template(name="t" type="string" string="${fields}\\n") action(type="omfile" file="${file}" template="t")\n`;
  await writeFile(config, inputs.join("") + output);
  const server = spawn(toolPath("rsyslogd") ?? "", ["-n", "-f", config, "-i", join(folder, "pid")], {
    stdio: "ignore",
  });
  const ended = once(server, "exit");
  const stop = async (): Promise<void> => void (await Promise.all([server.kill("SIGKILL"), ended]));
  t.after(() => stop().then(() => rm(folder, { recursive: true })));
  const lineWith = (pattern: RegExp): Promise<string> =>
    until(`a line with ${pattern}`, async () =>
      (await readFile(file, "utf8").catch(() => "")).split("\n").find((line) => pattern.test(line)),
    );
  await until("rsyslogd", async () => (await trySending(`tcp://127.0.0.1:${port}`)).ok || undefined);
  return { at: `127.0.0.1:${port}`, lineWith, stop };
}

test("rsyslogd receives the log over UDP and TCP, and the connection test notices when it is down", {
  skip: needs("rsyslogd"),
}, async (t) => {
  const { at, lineWith, stop } = await startRsyslog(t);
  await lineWith(/^imtcp\|1\|daemon\.info\|hall\|quoin\|syslog\|.*test from the console/);
  assert.equal((await trySending(at)).code, "syslog-sent");
  const config = { log: { ...defaultConfig.log }, box: { name: "salle 12" } };
  const forwarding = forwardLog(config, systemClock);
  t.after(() => forwarding.stop());
  const log = createLog({ level: "info", sink: forwarding }).child("release");
  for (const protocol of ["udp", "tcp"]) {
    config.log.syslog = `${protocol}://${at}`;
    log.warn("a print stopped", {
      by: "Amélie\nBrunel",
      pin: "1234",
      uri: "ipp://admin:hidden@printer.example/",
    });
    const line = await lineWith(new RegExp(`^im${protocol}.*a print stopped`));
    const [head, json = ""] = line.split(/\|(?=\{)/);
    assert.equal(head, `im${protocol}|1|daemon.warning|salle-12|quoin|release`);
    const { by, pin, uri } = JSON.parse(json);
    assert.deepEqual([by, pin, uri], ["Amélie\nBrunel", "[secret]", "ipp://printer.example/"]);
  }
  const events = createSecurityEvents({
    log: createLog({ level: "info", sink: forwarding }),
    clock: systemClock,
  });
  for (let i = 0; i < 1_000; i++) events.record({ kind: "wrong-try", way: "web", address: "192.0.2.7" });
  events.flush();
  await lineWith(
    /^imtcp\|1\|authpriv\.warning\|salle-12\|quoin\|security\|.*"192\.0\.2\.7","count":980,"msg":"wrong try"/,
  );
  await stop();
  assert.equal((await trySending(`tcp://${at}`)).code, "unreachable");
  await untilEqual("the refusal of UDP", async () => (await trySending(`udp://${at}`)).code, "unreachable");
});

test("while the syslog server is down the newest lines are buffered, and dropped ones are counted", async (t) => {
  const sockets = [] as Socket[];
  const clock = new ManualClock();
  let received = "";
  const server = createServer(
    (socket) => void sockets.push(socket.on("data", (chunk) => (received += chunk))),
  ).listen(0, "127.0.0.1");
  await once(server, "listening");
  const syslog = openSyslog({
    address: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`,
    boxName,
    clock,
  });
  t.after(() => {
    syslog.close();
    server.close();
  });
  const log = createLog({ level: "info", sink: syslog });
  const first = await until("the connection", async () => sockets[0]);
  await once(first.end(), "close");
  await untilEqual("the pause before the next try", () => clock.waiting, 2);
  for (let n = 1; n <= maxQueuedLogLines + 7; n++) log.info("counted", { n });
  clock.advance(syslogRetryMs);
  await until("the last line", async () => received.includes(`"n":${maxQueuedLogLines + 7},`) || undefined);
  assert.match(received, /^\d+ <28>1 [^{]*\{[^}]*"lines":7,[^}]*\}\d+ <30>1 [^{]*\{[^}]*"n":8,/);
  assert.equal(received.match(/counted/g)?.length, maxQueuedLogLines);
});

test("a long syslog line is truncated to a size that every server accepts", () => {
  const line = JSON.stringify({ level: 50, time: "2026-11-22T09:00:00.000Z", stack: "é".repeat(5000) });
  const message = formatSyslogMessage(line, "hall");
  assert.match(message, /^<27>1 2026-11-22T09:00:00\.000Z hall quoin - - - \{/);
  assert.equal(Buffer.byteLength(message), 2048);
});
