// Tests that a flood of security events is bounded, counted in full, and leaves the rest of the log alone.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { openBoxLog } from "#runtime/logs/box-log.ts";
import { createLog } from "#runtime/logs/log.ts";
import { createSecurityEvents, securityLineLimits } from "#runtime/logs/security-events.ts";
import { ManualClock } from "#test/fakes/clock.ts";

type Line = Readonly<Record<string, string | number | undefined>>;

function setUp() {
  const clock = new ManualClock();
  const lines: Line[] = [];
  const log = createLog({ level: "info", sink: { write: (line) => void lines.push(JSON.parse(line)) } });
  return { clock, lines, ...createSecurityEvents({ log, clock }) };
}

const countEvents = (lines: readonly Line[]): number =>
  lines.reduce((sum, { count = 1 }) => sum + Number(count), 0);

test("a security event stores nothing about its user except the id and login", () => {
  const { record, lines } = setUp();
  const user = { id: "u-1", login: "amelie", password: "hash", name: "Amélie Brunel" };
  record({ kind: "sign-in", way: "web", proof: "password", user, address: "192.0.2.7" });
  const { time: _time, ...line } = lines[0] ?? {};
  assert.deepEqual(line, {
    level: 30,
    room: "security",
    kind: "sign-in",
    way: "web",
    proof: "password",
    user: "u-1",
    login: "amelie",
    address: "192.0.2.7",
    msg: "signed in",
  });
});

test("a look-up of a card that a page repeats gets one line a minute", () => {
  const { record, lines, flush } = setUp();
  const lookUp = (login: string): void =>
    record({ kind: "card-lookup", way: "web", by: "sam", user: { id: login, login } });
  for (const login of ["kim", "kim", "ann", "kim"]) lookUp(login);
  flush();
  lookUp("kim");
  assert.deepEqual(
    lines.map(({ login }) => login),
    ["kim", "ann", "kim"],
  );
});

test("a flood of security events from one address is summarised, while other addresses are still logged", () => {
  const { record, lines, clock } = setUp();
  for (let i = 0; i < 5_000; i++) record({ kind: "wrong-try", way: "web", address: "192.0.2.7" });
  record({ kind: "wrong-try", way: "ipp", address: "192.0.2.8" });
  assert.equal(lines.length, 21);
  assert.equal(lines.at(-1)?.["address"], "192.0.2.8");
  clock.advance(60_000);
  assert.deepEqual(
    [lines.length, lines.at(-1)?.["address"], lines.at(-1)?.["count"]],
    [22, "192.0.2.7", 4_980],
  );
  record({ kind: "wrong-try", way: "web", address: "192.0.2.7" });
  assert.equal(lines.length, 23, "the next minute has lines again");
});

test("a distributed flood of security events gives a bounded log with exact counts and every lockout", () => {
  const { record, lines, flush } = setUp();
  for (let i = 0; i < 20_000; i++)
    record({ kind: "wrong-try", way: "web", address: `2001:db8::${i % 7_000}` });
  record({ kind: "lock", way: "web", user: { id: "u-1", login: "amelie" } });
  assert.equal(lines.at(-1)?.["login"], "amelie");
  flush();
  const tries = lines.filter(({ kind }) => kind === "wrong-try");
  const { warn } = securityLineLimits;
  assert.equal(tries.length, warn.lines + warn.counts + warn.addressCounts + 1);
  assert.equal(countEvents(tries), 20_000);
});

test("a flood of failed sign-ins does not push other entries out of the log", async (t) => {
  const data = await mkdtemp(join(tmpdir(), "quoin-log-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  const log = await openBoxLog(data);
  const lineOf = (level: number, second: number, msg: string, filling = ""): string =>
    `${JSON.stringify({ level, time: new Date(second * 1_000).toISOString(), msg, filling })}\n`;
  const listMessages = async (): Promise<string[]> => {
    const messages: string[] = [];
    for await (const line of log.newestFirst()) messages.push(JSON.parse(line).msg);
    return messages;
  };
  log.general.write(lineOf(30, 1, "ready"));
  log.security.write(lineOf(30, 2, "signed in"));
  for (let i = 0; i < 40; i++) log.security.write(lineOf(40, 3 + i, "wrong try", "x".repeat(1024 ** 2)));
  log.general.write(lineOf(30, 50, "stopping"));
  assert.deepEqual(await listMessages(), ["stopping", ...Array(31).fill("wrong try"), "signed in", "ready"]);
  assert.match((await log.oldest()) ?? "", /ready/);
  await log.forget((line) => !line.includes("stopping"));
  assert.deepEqual(await listMessages(), ["stopping"]);
});
