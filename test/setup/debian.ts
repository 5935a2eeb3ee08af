// Names the missing Debian packages of `test/setup/tools.ts`, and installs them only after `--install`.
import {
  describeRemedy,
  installMissing,
  isMissing,
  type Machine,
  thisMachine,
} from "#image/host-packages.ts";
import { isQuickRun, leaveForRest } from "#test/runner/quick.ts";
import { debianPackages, toolPath } from "./tools.ts";

export function missingPackages(
  has: (tool: string) => boolean = (tool) => toolPath(tool) !== undefined,
): string[] {
  const missing = Object.entries(debianPackages).filter(([tool]) => !has(tool));
  return [...new Set(missing.map(([, name]) => name))].sort();
}

const testMachine: Machine = { ...thisMachine, missing: missingPackages, say: (line) => console.log(line) };

const installVariable = "QUOIN_TEST_INSTALL";

/** Environment for the test processes of a run with `--install`. */
export const installEnv: Readonly<Record<string, string>> = { [installVariable]: "yes" };

/** Names and returns the packages that stay missing. The tests that need them are skipped and counted. */
export function checkDebianPackages(
  { install }: { readonly install: boolean },
  machine: Machine = testMachine,
): string[] {
  const left = install ? installMissing(machine, "the tests' real peers") : machine.missing();
  if (left.length === 0) return [];
  machine.say(`left out and counted as skipped: the tests that need ${left.join(", ")}`);
  machine.say(describeRemedy(machine, left));
  if (!install) machine.say("or, as root: npm run test:all -- --install");
  return left;
}

/** Returns a reason to skip a sweep whose own packages are missing. `--install` installs them first. */
export function needsPackages(packages: readonly string[]): string | false {
  if (isQuickRun) return leaveForRest();
  const install = process.env[installVariable] !== undefined;
  const left = checkDebianPackages(
    { install },
    { ...testMachine, missing: () => packages.filter(isMissing) },
  );
  return left.length > 0 && `needs ${left.join(", ")}`;
}
