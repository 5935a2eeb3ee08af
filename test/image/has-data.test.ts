// Tests the program that decides whether the appliance may format its data partition at boot.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

const program = join(import.meta.dirname, "../../image/disk/tree/usr/lib/quoin-system/has-data");

/** A LUKS2 header: magic at 0, version at 6, label at 24. */
function header(magic: "LUKS" | "SKUL" | "\0\0\0\0", label: string): Buffer {
  const bytes = Buffer.alloc(16_384);
  bytes.write(`${magic}\xba\xbe\0\x02`, "latin1");
  bytes.write(label, 24);
  return bytes;
}

test("the data partition is formatted only if it is readable and is blank or was never fully set up", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "quoin-partition-"));
  t.after(() => rm(folder, { recursive: true }));
  const file = join(folder, "partition");
  const verdict = (): string | undefined =>
    ["data", "new", "unreadable"][
      spawnSync(program, [file], { env: { ...process.env, TMPDIR: folder } }).status ?? -1
    ];
  const verdictOn = async (...parts: readonly Buffer[]): Promise<string | undefined> => {
    await writeFile(file, Buffer.concat(parts));
    return verdict();
  };
  assert.equal(verdict(), "unreadable", "not there yet");
  assert.equal(
    await verdictOn(header("LUKS", "quoin-data").subarray(0, 512)),
    "unreadable",
    "a read that ends early",
  );
  assert.equal(await verdictOn(header("LUKS", "quoin-data"), header("SKUL", "quoin-data")), "data");
  assert.equal(
    await verdictOn(Buffer.alloc(16_384, 0xff), header("SKUL", "quoin-data")),
    "data",
    "the first header is damaged",
  );
  assert.equal(await verdictOn(Buffer.alloc(32_768)), "new");
  assert.equal(
    await verdictOn(header("LUKS", "unfinished"), header("SKUL", "unfinished")),
    "new",
    "a first start was cut",
  );
  assert.equal(
    await verdictOn(header("\0\0\0\0", "quoin-data"), header("\0\0\0\0", "quoin-data")),
    "new",
    "flashed anew",
  );
});
