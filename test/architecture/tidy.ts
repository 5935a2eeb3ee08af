// Runs the tidy rules, which check what an import graph cannot: names, lengths, folders, use of time and
// randomness, machine-specific paths, catalogues and text.
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { codeRules } from "./tidy-code.ts";
import type { Finding, SourceText, TidyRule } from "./tidy-rule.ts";
import { textRules } from "./tidy-text.ts";
import { treeRules } from "./tidy-tree.ts";

export const tidyRules: readonly TidyRule[] = [...treeRules, ...codeRules, ...textRules];

export type BrokenRule = Finding & Pick<TidyRule, "remedy" | "warns"> & { readonly rule: string };

/** Applies every tidy rule to the tree below `root`. */
export async function tidyTree(root: string): Promise<{ files: number; broken: BrokenRule[] }> {
  const files = listFiles(root).flatMap((path) => readText(root, path));
  const broken: BrokenRule[] = [];
  for (const { name, remedy, warns, find } of tidyRules) {
    for (const finding of await find({ root, files }))
      broken.push({ rule: name, remedy, ...(warns && { warns }), ...finding });
  }
  return { files: files.length, broken };
}

/**
 * Lists the files that git tracks or would add. Without git, lists all files except installed packages and
 * build output.
 */
function listFiles(root: string): string[] {
  if (!existsSync(join(root, ".git"))) {
    const all = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const paths = all.map((entry) => join(entry.parentPath, entry.name).slice(root.length + 1));
    return paths.filter((path) => !/(^|\/)(node_modules|dist)\//.test(path)).sort();
  }
  const output = execFileSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], {
    cwd: root,
    maxBuffer: 1 << 26,
  });
  return [...new Set(output.toString().split("\0"))].filter((path) => path !== "").sort();
}

function readText(root: string, path: string): SourceText[] {
  if (!existsSync(join(root, path))) return []; // deleted, but the deletion is not committed yet
  const bytes = readFileSync(join(root, path));
  return bytes.subarray(0, 8000).includes(0) ? [] : [{ path, text: bytes.toString() }];
}
