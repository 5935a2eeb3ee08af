// Runs the script that wrote a release's sample once more, and compares its record with the release's.
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { runProgram } from "#test/runner/child.ts";
import { checkOutWithNewCode, type NewCode } from "./checkout.ts";
import type { Outcome } from "./differences.ts";

const records = join(import.meta.dirname, "..");
/** These follow the time, chance or the version of the box that ran, and so differ in a right run too. */
const varyingFields: ReadonlySet<string> = new Set(["madeAt", "head", "secrets.webhook", "level"]);
const scriptTimeoutMs = 8 * 60_000;
/** A failed script's output ends with its error. */
const shownCharacters = 3_000;

/** Returns the names of the samples of one kind, oldest first. */
export const listSamples = (kind: "data" | "cluster"): string[] =>
  globSync(`${kind}-*.json`, { cwd: records })
    .map((file) => basename(file, ".json"))
    .sort((one, other) => one.localeCompare(other, "en", { numeric: true }));

export async function runSampleScript(sample: string, code: NewCode): Promise<Outcome> {
  await using old = await checkOutWithNewCode(sample, code);
  const script = `test/released/write-${sample.replace(/-\d+$/, "")}.ts`;
  const options = { cwd: old.root, env: old.env, timeoutMs: scriptTimeoutMs };
  const end = await runProgram(process.execPath, [script, sample], options);
  const ending = end.late ? "did not end in time" : `ended with ${end.code}`;
  const differences =
    end.code === 0
      ? compareRecords(readFields(records, sample), readFields(old.root, sample))
      : [`${script} ${ending}:\n${end.output.slice(-shownCharacters)}`];
  return { program: sample, differences, skipped: 0 };
}

/** The values of a record as JSON, by paths such as `people.0.balance`. */
type Fields = ReadonlyMap<string, string>;

const readFields = (folder: string, sample: string): Fields =>
  new Map(listFields(JSON.parse(readFileSync(join(folder, `${sample}.json`), "utf8")), []));

const listFields = (value: unknown, path: readonly string[]): [string, string][] =>
  typeof value === "object" && value !== null
    ? Object.entries(value).flatMap(([name, inner]) => listFields(inner, [...path, name]))
    : [[path.join("."), JSON.stringify(value)]];

function compareRecords(recorded: Fields, present: Fields): string[] {
  const differs = (path: string): boolean =>
    varyingFields.has(path) ? !present.has(path) : recorded.get(path) !== present.get(path);
  return [...new Set([...recorded.keys(), ...present.keys()])]
    .filter(differs)
    .map((path) => `${path} was ${recorded.get(path) ?? "absent"} and is ${present.get(path) ?? "absent"}`);
}
