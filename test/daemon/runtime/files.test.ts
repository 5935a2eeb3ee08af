// Tests that a data directory that cannot be created is reported with a clear message, after a single
// attempt.
import assert from "node:assert/strict";
import { mkdtemp, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { isFault } from "#runtime/faults.ts";
import { makeDirectory } from "#runtime/files.ts";
import { runQuoin } from "../cli/quoin.ts";

test("a directory is created owner-only with its parents, and may already exist", async (t) => {
  const root = await mkdtemp(join(tmpdir(), "quoin-files-"));
  t.after(() => rm(root, { recursive: true }));
  const path = join(root, "a", "b", "c");
  for (let time = 0; time < 2; time++) await makeDirectory(path);
  assert.equal((await stat(join(root, "a"))).mode & 0o777, 0o700);
  await writeFile(join(root, "file"), "");
  for (const taken of [join(root, "file"), join(root, "file", "below")])
    await assert.rejects(
      makeDirectory(taken),
      (error) => isFault(error, "config-invalid") && error.message.includes(taken),
    );
});

for (const data of ["/proc/nix", "/proc/nix/below", "/proc"]) {
  test(`quoin run --data ${data} prints an error and exits with 3`, { timeout: 30_000 }, async () => {
    const ran = await runQuoin(["run", "--data", data, "--http", "127.0.0.1:0", "--ipp", "127.0.0.1:0"]);
    assert.equal(ran.code, 3);
    const sentences = [
      /The directory \/proc\S+ cannot be made \(.*\)\. Name another with --data/,
      /Nothing can be written in \/proc: name another directory/,
    ];
    assert.match(
      ran.stderr,
      new RegExp(`^quoin: (${sentences.map(({ source }) => source).join("|")})$`, "m"),
    );
  });
}
