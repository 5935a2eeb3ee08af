// Tests that killing the data file check during a box's start is not taken as damage to the file.
import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import { openEmbeddedStore, StoreDamaged, StoreUnavailable } from "#cluster/index.ts";
import { systemClock } from "#runtime/clock.ts";

/**
 * Reads a process's parent and process group from /proc/<pid>/stat, where they follow the program name and
 * the state.
 */
function processStat(pid: string): { parent: number; group: number; line: string } | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const [, parent, group] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return {
      parent: Number(parent),
      group: Number(group),
      line: readFileSync(`/proc/${pid}/cmdline`, "utf8"),
    };
  } catch {
    return undefined; // the process has exited meanwhile
  }
}

async function findCheckProcess(file: string): Promise<{ pid: number; group: number }> {
  for (;;) {
    for (const pid of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
      const found = processStat(pid);
      if (found?.parent === process.pid && found.line.includes(file))
        return { pid: Number(pid), group: found.group };
    }
    await systemClock.sleep(1);
  }
}

describe("a data file check that is killed early", () => {
  const root = mkdtempSync(join(tmpdir(), "quoin-scan-"));
  after(() => rmSync(root, { recursive: true }));

  async function openWhileEnding(
    name: string,
    signal: NodeJS.Signals,
  ): Promise<{ directory: string; error: unknown; group: number }> {
    const directory = join(root, name);
    const store = await openEmbeddedStore({ directory });
    await store.commit({ compares: [], writes: [{ key: "a", value: "1" }] });
    await store.close();
    const opening = openEmbeddedStore({ directory }).then(
      (store) => store.close(),
      (error: unknown) => error,
    );
    const { pid, group } = await findCheckProcess(join(directory, "store.lmdb"));
    process.kill(pid, signal);
    return { directory, error: await opening, group };
  }

  for (const signal of ["SIGINT", "SIGTERM", "SIGKILL"] as const) {
    test(`killing the data file check with ${signal} fails the start but leaves the data intact`, {
      timeout: 30_000,
    }, async () => {
      const { directory, error } = await openWhileEnding(signal, signal);
      assert.ok(error instanceof StoreUnavailable, String(error));
      assert.match(error.message, /Nothing was changed/);
      assert.equal(existsSync(join(directory, "quarantine-1")), false);
      const again = await openEmbeddedStore({ directory });
      assert.equal((await again.get("a"))?.value, "1");
      await again.close();
    });
  }

  test("a SIGBUS during the database integrity check counts as damage, and the data file is moved aside", {
    timeout: 30_000,
  }, async () => {
    const { directory, error } = await openWhileEnding("bus", "SIGBUS");
    assert.ok(error instanceof StoreDamaged, String(error));
    assert.equal(existsSync(join(directory, "quarantine-1", "store.lmdb")), true);
  });

  test("the data file check has its own process group, so Ctrl-C does not kill it", {
    timeout: 30_000,
  }, async () => {
    const { group } = await openWhileEnding("group", "SIGKILL");
    assert.notEqual(group, processStat("self")?.group);
  });
});
