// Tests the response to an uploaded print log, and that a growing log counts each page once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, type ServedBox, startTestApi } from "#test/daemon/http/api-fixture.ts";

const dayMs = 86_400_000;

function lineOf(number: number, at: number, pages: string): string {
  const [, day, month, year, time] = new Date(at).toUTCString().split(" ");
  return `bureau Jean Dupont ${number} [${day}/${month}/${year}:${time} +0000] ${pages} - localhost Cours - -`;
}

async function send({ socket }: ServedBox, lines: readonly string[]) {
  const headers = { "content-type": "application/octet-stream", "accept-language": "en" };
  return (await requestApi(socket, "POST", "/api/v1/print-logs", { raw: lines.join("\n"), headers })).json;
}

test("the print log import explains each skipped line and tolerates a slightly fast clock", async () => {
  await using it = await startTestApi();
  const now = it.box.deps.clock.now();
  const old = lineOf(1, now - 401 * dayMs, "total 1");
  const future = lineOf(3, now + 2 * dayMs, "total 1");
  const answer = await send(it, [
    old,
    lineOf(2, now + 3_600_000, "total 4"),
    future,
    ...Array.from({ length: 30 }, () => "nonsense"),
  ]);
  assert.deepEqual([answer.counted, answer.impressions], [1, 4]);
  const bookedAt = it.box.world.rows.find(({ kind }) => kind === "job")?.at ?? 0;
  assert.ok(bookedAt >= now && bookedAt <= it.box.deps.clock.now());
  const [unread, ...dated] = answer.skipped;
  assert.deepEqual(
    [unread.sentence, unread.lines.length, unread.lines[0]],
    ["30 lines were not understood. Check the format of the log.", 20, { line: 4, text: "nonsense" }],
  );
  assert.deepEqual(
    dated.map(({ reason, lines }: { reason: string; lines: unknown }) => [reason, lines]),
    [
      ["too-old", [{ line: 1, text: old }]],
      ["in-the-future", [{ line: 3, text: future }]],
    ],
  );
});

test("importing a print log again after a job in it printed more pages adds only the new pages", async () => {
  await using it = await startTestApi();
  const now = it.box.deps.clock.now();
  const tries = ["total 3", "total 6", "total 6", "total 9"].map((pages, i) =>
    lineOf(1, now - 60_000 + i * 1000, pages),
  );
  const counted = [];
  for (const lines of [1, 2, 3, 4, 4]) counted.push((await send(it, tries.slice(0, lines))).impressions);
  assert.deepEqual(counted, [3, 3, 0, 3, 0]);
});

test("a printer known only from a print log is not reported as unreachable", async () => {
  await using it = await startTestApi();
  await send(it, [lineOf(1, it.box.deps.clock.now(), "total 3")]);
  const printers = it.box.deps.accounting.query({ name: "printers" });
  const counted = printers.find(({ uri }) => uri.startsWith("counted:")) ?? assert.fail();
  const { findings } = (await requestApi(it.socket, "GET", "/api/v1/findings")).json;
  assert.deepEqual(
    findings.filter(({ subject }: { subject?: string }) => subject === counted.name),
    [],
  );
});
