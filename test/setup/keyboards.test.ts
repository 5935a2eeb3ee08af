// Tests the root service that assigns the chosen keyboard-emulating card readers to the box. The service
// generates device rules from input that the box's Unix user can write. Whatever that input contains, nothing
// but USB ids must get into the rules.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";

const run = promisify(execFile);
const script = join(import.meta.dirname, "../../image/debian/keyboards");

test("the udev rule generator writes rules for each valid USB id in the list of card readers, and ignores all other lines", async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-keyboards-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const picked = join(directory, "keyboards");
  const rules = join(directory, "rules.d/71.rules");
  const made = async (text: string): Promise<readonly string[]> => {
    await writeFile(picked, text);
    await run("sh", [script, picked, rules]);
    return (await readFile(rules, "utf8")).split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  };
  const both = await made('046d:c31c\n", RUN+="/bin/sh\nffff:0035 \n08FF:0009\n$(reboot)\n046d:c31c\n');
  assert.deepEqual(both, [
    'ACTION=="add", SUBSYSTEM=="input", KERNEL=="input[0-9]*", ATTRS{idVendor}=="046d", ATTRS{idProduct}=="c31c", ATTR{inhibited}="1"',
    'SUBSYSTEM=="hidraw", ATTRS{idVendor}=="046d", ATTRS{idProduct}=="c31c", GROUP="quoin", MODE="0660"',
  ]);
  assert.deepEqual(await made(""), [], "none is picked any more");
});
