// Tests that the commands that build end with one sentence when they cannot.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";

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
