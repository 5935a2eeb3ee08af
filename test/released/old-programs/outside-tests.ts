// Chooses the end-to-end tests of a release that treat a box as a customer's program does: by routes, protocols
// and commands. Only those must pass with a later version, whose pages, modules and files may all differ.
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { testFiles } from "#test/runner/node-tests.ts";

/** What rules a test file out if it, or a helper in test/e2e/ that it imports, contains the pattern. */
const exclusions: Readonly<Record<string, RegExp>> = {
  "drives a browser": /from "playwright-core"/,
  "uses the box's modules":
    /^import (?!type )[^;]*from "#(box\.ts|accounting\.ts|(books|cluster|settings|state|runtime\/crypto)\/)/m,
  // The token and the process id are there to be read. Tests also keep files of their own in the directory.
  "names one of the box's files":
    /\bdata\b[^,;]*, "(store|books|spool|copiers|secrets(?!\W+api-token)|etcd(?!\/etcd\.pid)|[\w-]+\.json)/,
  "searches or copies the box's directory": /\b(readdir(Sync)?|cp|findFilesContaining)\([\w.]*\bdata[,)]/,
  "runs the release's own demonstration or package": /\/daemon\/demo[\w-]*\.ts"|"#image\/|"npm"/,
  "runs other versions, or a soak": /from "#test\/(released\/|rig\/(upgrade\/|soak\.ts))/,
};

/** Returns the paths of the chosen tests in the checkout at `root`. Its sweeps are left out for their length. */
export const listOutsideTests = (root: string): string[] =>
  testFiles(root, "test/e2e/**/*.test.ts", "test/e2e/sweeps/", []).filter(
    (file) => findExclusion(root, file) === undefined,
  );

/** Returns why a test file is left out, if it is. */
export function findExclusion(root: string, file: string): string | undefined {
  const paths = new Set([file]);
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    const text = readFileSync(join(root, path), "utf8");
    for (const [reason, pattern] of Object.entries(exclusions))
      if (pattern.test(text)) return `${path} ${reason}`;
    for (const helper of listImports(path, text))
      if (helper.startsWith("test/e2e/") && existsSync(join(root, helper))) paths.add(helper);
  }
  return undefined;
}

/** Returns the files in test/ whose code a file loads. */
const listImports = (path: string, text: string): string[] =>
  [...text.matchAll(/^import (?!type )[^;]*from "((?:\.|#test\/)[^"]+)"/gm)].map(([, name = ""]) =>
    name.startsWith("#") ? name.slice(1) : join(dirname(path), name),
  );
