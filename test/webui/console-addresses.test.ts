// Tests that bookmarks of the first release still open a page of the console.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { loadConsolePages } from "./console-pages.ts";

const folder = join(import.meta.dirname, "../../webui/admin");
const released =
  `about accounts api backup boxes certificate first-run here jobs jobs/unclaimed ledger log network prices printers queues settings
  system terminals vat`.split(/\s+/);

test("every console URL of the first release still opens a page", async () => {
  const { pages } = await loadConsolePages();
  // The setup wizard and the page that confirms a new network address have routes of their own, outside the
  // menu.
  const main = await readFile(join(folder, "main.tsx"), "utf8");
  const isRoute = (path: string): boolean =>
    pages.some(({ at }) => at === `/admin/${path}`) || new RegExp(`path="/admin/${path}["/]`).test(main);
  assert.deepEqual(
    released.filter((path) => !isRoute(path)),
    [],
  );
  assert.ok(!isRoute("nowhere"));
});
