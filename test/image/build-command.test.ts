// Tests that the commands that build end with one sentence when they cannot, and how they date a build.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { chmod, mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { requireBuildTime } from "#image/build-command.ts";
import { requireReadableByAll } from "#image/debian-system.ts";
import { systemClock } from "#runtime/clock.ts";

test("an image build with the latest packages is dated by SOURCE_DATE_EPOCH if that is set, and otherwise by the clock", (t) => {
  t.mock.method(systemClock, "now", () => 1_900_000_000_500);
  process.env["SOURCE_DATE_EPOCH"] = "1700000000";
  assert.equal(requireBuildTime({ fresh: true }), 1_700_000_000);
  delete process.env["SOURCE_DATE_EPOCH"];
  assert.equal(requireBuildTime({ fresh: true }), 1_900_000_000);
});

test("the build refuses files that the box's user could not read", async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), "quoin-modes-"));
  const file = join(folder.path, "80-quoin.network");
  await chmod(folder.path, 0o755);
  await writeFile(file, "", { mode: 0o640 });
  assert.throws(() => requireReadableByAll(folder.path), /could not read .*80-quoin.network: run chmod/);
  await chmod(file, 0o644);
  requireReadableByAll(folder.path);
});

for (const script of ["disk-image.ts", "debian-package.ts", "container-image.ts"])
  test(`${script} refuses an unknown option and a wrong time without a stack trace`, () => {
    const fail = (...args: string[]): string => {
      const { status, stdout, stderr } = spawnSync(
        process.execPath,
        [join(import.meta.dirname, "../../image", script), ...args],
        { encoding: "utf8", env: { SOURCE_DATE_EPOCH: "yesterday" } },
      );
      assert.deepEqual([status, stdout], [1, ""]);
      return stderr;
    };
    assert.match(fail("--ofice"), /^quoin: Unknown option '--ofice'.*\n$/);
    assert.match(fail(), /^quoin: SOURCE_DATE_EPOCH must be seconds.*\n$/);
  });
