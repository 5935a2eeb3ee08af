// Replays each file of test/recordings/devices, and compares what is printed with the text beside it.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { collectLines, keptRecordings, parseRecording, replay } from "#test/recordings/replay.ts";
import { leaveForRest } from "#test/runner/quick.ts";

for (const name of readdirSync(keptRecordings).filter((each) => each.endsWith(".json")))
  test(`a box reads, sends and charges what is expected with the device of ${name}`, {
    skip: leaveForRest(),
  }, async () => {
    const path = join(keptRecordings, name);
    const lines = await collectLines(replay(parseRecording(readFileSync(path, "utf8"))));
    const expected = path.replace(/json$/, "txt");
    assert.ok(existsSync(expected), `Check these lines, and save them as ${expected}:\n${lines.join("\n")}`);
    assert.deepEqual(lines, readFileSync(expected, "utf8").trimEnd().split("\n"));
  });

test("the replay says in one sentence that a file is foreign, newer or damaged", () => {
  const text = readFileSync(join(keptRecordings, "snmpd-and-ippeveprinter.json"), "utf8");
  const whole = parseRecording(`\uFEFF${text}`);
  const change = (part: object): string => JSON.stringify({ ...whole, ...part });
  assert.throws(() => parseRecording("%PDF-1.4"), /is no recording/);
  assert.throws(() => parseRecording(change({ quoinRecording: 2 })), /newer Quoin/);
  for (const damaged of [
    text.slice(0, 900),
    change({ trials: 1 }),
    change({ snmp: { "1.3.6": 1.5 } }),
    change({ printer: { protocol: "socket", options: "box=other" } }),
    change({ ipp: { ...whole.ipp, attributes: { "copies-supported": [[0x33, "x"]] } } }),
  ])
    assert.throws(() => parseRecording(damaged), /is cut or damaged \(.+\)\. Ask/);
});
