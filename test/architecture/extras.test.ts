// Tests the edge of the extras by their imports alone. `test/e2e/sweeps/without-extras.test.ts` compiles and runs
// what is left without them.
import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isImportOfExtra, withoutExtras } from "./delete-extras.ts";
import { extraHomes, extraLists, extras } from "./extras.ts";

const root = join(import.meta.dirname, "../..");

test("each extra has a folder among the features", () => {
  assert.deepEqual(
    extras.filter((name) => !existsSync(join(root, "daemon/features", name))),
    [],
  );
});

test("once an extra's entries have left the lists, only its own files import it", () => {
  const files = globSync("{daemon,image,webui/{admin,portal,kiosk,shared,help}}/**/*.{ts,tsx}", {
    cwd: root,
  });
  assert.ok(extraLists.every((list) => files.includes(list)));
  const imports = files.flatMap((file) => {
    const others = extras.filter((name) => !extraHomes.some((home) => file.startsWith(`${home}/${name}/`)));
    const text = readFileSync(join(root, file), "utf8");
    const rest = extraLists.includes(file) ? withoutExtras(file, text, extras) : text;
    return [...rest.matchAll(/(?:from |import\(\s*)"([.#][^"]+)"/g)]
      .filter(([, specifier = ""]) => isImportOfExtra(file, specifier, others))
      .map(([, specifier]) => `${file} → ${specifier}`);
  });
  assert.deepEqual(imports, []);
});

test("deleting an extra from a list removes its entries of every shape, and no others", () => {
  const list = `
    import * as jobs from "./features/jobs/index.ts";
    import * as leases from "./features/leases/index.ts";
    import { type LeaseRecords } from "#features/leases/records.ts";
    interface All extends JobRecords, LeaseRecords {}
    interface Extra extends LeaseRecords {}
    interface Services { jobs: jobs.Service; rent: leases.Service; }
    const started = leases.start();
    const nouns = { lease: async () => (await import("#features/leases/cli.ts")).leaseCommands, job };
    const all = { ...jobs.handlers, ...withService(leases.handlers), tasks: [started.tasks, jobs.tasks] };`;
  assert.equal(
    withoutExtras("daemon/features.ts", list, ["leases"]).replaceAll(/\s+/g, " ").trim(),
    [
      'import * as jobs from "./features/jobs/index.ts";',
      "interface All extends JobRecords {}",
      "interface Extra {}",
      "interface Services { jobs: jobs.Service; }",
      "const nouns = { job };",
      "const all = { ...jobs.handlers, tasks: [ jobs.tasks] };",
    ].join(" "),
  );
});
