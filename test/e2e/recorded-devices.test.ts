// Replays each file of test/recordings/devices, and compares what is printed with the text beside it.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { keptRecordings, collectLines, parseRecording, replay } from "../recordings/replay.ts";
import { leaveForRest } from "../runner/quick.ts";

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
