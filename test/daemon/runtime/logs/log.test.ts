// Tests that the log records events and never a secret.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { LogLevel } from "#domain/log-level.ts";
import { Fault } from "#runtime/faults.ts";
import { createLog, secretNames } from "#runtime/logs/log.ts";

function createCollectingLog(level: "debug" | "info" = "info") {
  const lines: string[] = [];
  const log = createLog({ level, sink: { write: (line) => void lines.push(line) } });
  return { lines, log, last: (): Record<string, unknown> => JSON.parse(lines.at(-1) ?? "{}") };
}

test("a log line is JSON with its event, module, time and fields", () => {
  const { log, last, lines } = createCollectingLog();
  log.child("spool").info("job accepted", { job: "j1", bytes: 12 });
  const { time, ...rest } = last();
  assert.deepEqual(rest, { level: 30, room: "spool", msg: "job accepted", job: "j1", bytes: 12 });
  assert.ok(!Number.isNaN(Date.parse(String(time))));
  log.debug("too small to tell");
  assert.equal(lines.length, 1);
});

test("a log field named like a secret is never written", () => {
  const { log, lines } = createCollectingLog("debug");
  for (const name of secretNames) log.warn("careless", { [name]: "s3cr3t-4711", job: "j1" });
  assert.equal(lines.length, secretNames.length);
  for (const line of lines) assert.ok(!line.includes("s3cr3t-4711") && line.includes("j1"), line);
});

test("an error is logged with its type, code, message, cause and location, and no other property", () => {
  const { log, last } = createCollectingLog();
  const error = Object.assign(
    new Fault("disk-full", "writing: no space left", { retry: "later", cause: new Error("ENOSPC") }),
    {
      command: { pin: "2580" },
    },
  );
  log.error("not written", { error, job: "j1" });
  const { stack, time: _time, ...rest } = last();
  assert.deepEqual(rest, {
    level: 50,
    msg: "not written",
    job: "j1",
    error: "writing: no space left",
    errorKind: "Fault",
    errorCode: "disk-full",
    cause: "ENOSPC",
  });
  assert.match(String(stack), /log\.test/);
  log.error("odd", { error: "a string" });
  assert.equal(last().error, "a string");
});

test("a log follows a level that is set after it was opened", () => {
  const lines: string[] = [];
  let level: LogLevel = "error";
  const log = createLog({ level: () => level, sink: { write: (line) => void lines.push(line) } }).child(
    "spool",
  );
  log.warn("left out");
  level = "debug";
  log.debug("written");
  assert.deepEqual(
    lines.map((line) => JSON.parse(line).msg),
    ["written"],
  );
});
