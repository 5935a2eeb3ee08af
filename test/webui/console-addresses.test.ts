// Tests that bookmarks of the first release still open a page of the console.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";

const folder = join(import.meta.dirname, "../../webui/admin");
const released =
  `about accounts api backup boxes certificate first-run here jobs jobs/unclaimed ledger log network prices printers queues settings
  system terminals vat`.split(/\s+/);

test("every address of the released console has its page", async () => {
  const files = (await readdir(folder)).filter((name) => name.endsWith(".tsx"));
  const text = (await Promise.all(files.map((name) => readFile(join(folder, name), "utf8")))).join("\n");
  const isRoute = (path: string): boolean =>
    new RegExp(`(?:at: |page\\(|path=)"/admin/${path}["/]`).test(text);
  assert.deepEqual(
    released.filter((path) => !isRoute(path)),
    [],
  );
  assert.ok(!isRoute("nowhere"));
});
