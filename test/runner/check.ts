// `npm run check`: checks types, lint, format, unused code, import rules, tidy rules and page sizes,
// concurrently.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { cruiseTree } from "#test/architecture/imports.ts";
import { tidyTree } from "#test/architecture/tidy.ts";
import { reportOverBudget, weightsOf } from "./budgets.ts";
import { runProgram } from "./child.ts";

export interface CheckResult {
  readonly name: string;
  /** Empty if the check passed. */
  readonly problems: string;
  /** Printed, without failing the check. */
  readonly warnings: string;
  readonly ms: number;
}

/**
 * Type checks use the native compiler, which is five times faster. Tools that need the compiler API use the
 * previous TypeScript version.
 */
const programs: Readonly<Record<string, string>> = { tsc: "node_modules/typescript-7/bin/tsc" };

/** The compiler is written in Go. It spends a quarter of its time collecting garbage, unless it may take 5 GB. */
const rareCollections: Readonly<Record<string, string>> =
  process.availableMemory() > 12 * 2 ** 30 ? { GOGC: "400", GOMEMLIMIT: "5GiB" } : {};

/** The checks of `npm test`. The others guard order and form, and are left to `npm run test:rest`. */
export const quickChecks: ReadonlySet<string> = new Set(["types", "lint", "budgets"]);

export async function runChecks(
  root: string,
  isWanted = (_name: string) => true,
): Promise<readonly CheckResult[]> {
  const tool = async (program: string, ...args: string[]): Promise<string> => {
    const { code, output } = await runProgram(
      join(root, programs[program] ?? `node_modules/.bin/${program}`),
      args,
      { cwd: root, env: rareCollections },
    );
    return code === 0 ? "" : output.trim() || `${program} ended with code ${code}`;
  };
  const checks = {
    types: () => checkTypes(root, tool),
    lint: () => tool("biome", "lint", "--error-on-warnings", "--colors=off", "--max-diagnostics=50"),
    format: () => tool("biome", "check", "--linter-enabled=false", "--colors=off", "--reporter=summary"),
    unused: () => tool("knip", "--no-progress"),
    imports: () => checkImports(root),
    tidy: () => checkTidyRules(root),
    budgets: async () => reportOverBudget(await weightsOf(root)),
  };
  return Promise.all(
    Object.entries(checks)
      .filter(([name]) => isWanted(name))
      .map(([name, find]) => runTimed(name, find)),
  );
}

async function runTimed(
  name: string,
  find: () => Promise<string | Pick<CheckResult, "problems" | "warnings">>,
): Promise<CheckResult> {
  const start = performance.now();
  const found = await find();
  const findings = typeof found === "string" ? { problems: found, warnings: "" } : found;
  return { name, ...findings, ms: performance.now() - start };
}

/** Checks types incrementally, so that unchanged files are skipped. */
async function checkTypes(
  root: string,
  tool: (program: string, ...args: string[]) => Promise<string>,
): Promise<string> {
  const tsc = (project: string): Promise<string> =>
    tool(
      "tsc",
      "-p",
      project,
      // Other checks or tests fill the cores, and each further thread would work out the same types again.
      "--singleThreaded",
      "--incremental",
      "--tsBuildInfoFile",
      `node_modules/.cache/tsc/${project === "." ? "box" : project}.json`,
    );
  const found = await tsc(".");
  return found !== "" || !existsSync(join(root, "webui/tsconfig.json")) ? found : tsc("webui");
}

async function checkImports(root: string): Promise<string> {
  const { modules, broken } = await cruiseTree(root);
  if (modules === 0) return "no file was read: the reader no longer understands this TypeScript";
  return formatByRule(
    broken.map(({ rule, from, to, remedy }) => ({ rule, remedy, what: `${from} → ${to}` })),
  );
}

async function checkTidyRules(root: string): Promise<string | Pick<CheckResult, "problems" | "warnings">> {
  const { files, broken } = await tidyTree(root);
  if (files === 0) return "no file was read";
  const format = (some: typeof broken): string =>
    formatByRule(
      some.map(({ rule, path, line, what, remedy }) => ({
        rule,
        remedy,
        what: `${path}${line > 0 ? `:${line}` : ""} ${what}`,
      })),
    );
  return {
    problems: format(broken.filter(({ warns }) => !warns)),
    warnings: format(broken.filter(({ warns }) => warns)),
  };
}

/** Formats violations grouped by rule. */
function formatByRule(
  broken: readonly { readonly rule: string; readonly remedy: string; readonly what: string }[],
): string {
  const rules = Map.groupBy(broken, ({ rule }) => rule);
  return [...rules]
    .map(
      ([rule, found]) => `${rule}: ${found[0]?.remedy}\n${found.map(({ what }) => `    ${what}`).join("\n")}`,
    )
    .join("\n");
}
