// Replays the terminal sessions in visits/*.txt and compares their screens, in French and English, as text
// and on the two-line display.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { playScript } from "./play.ts";

const folder = new URL("visits/", import.meta.url);
const files = readdirSync(folder).filter((file) => file.endsWith(".txt"));

test("the sample terminal sessions that the tests replay exist in both English and French", () => {
  assert.ok(files.some((file) => file.endsWith(".fr.txt")) && files.some((file) => file.endsWith(".en.txt")));
});

for (const file of files) {
  const written = readFileSync(new URL(file, folder), "utf8");
  test(`a terminal shows the screens recorded in ${file}: ${written.split("\n")[0]?.slice(2)}`, async () => {
    assert.match(written, /│/, "the file holds screens, not only acts");
    assert.equal(await playScript(written), written);
  });
}
