// Creates a small file tree in a temporary directory that is removed when the test ends. Tests plant rule
// violations in it.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { TestContext } from "node:test";

/** Path → content. */
export type Files = Readonly<Record<string, string>>;

export function createScratchTree(t: Pick<TestContext, "after">, files: Files): string {
  const root = mkdtempSync(join(tmpdir(), "quoin-scratch-"));
  t.after(() => rmSync(root, { recursive: true, force: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
  return root;
}
