// Installs the missing Debian packages of `test/setup/tools.ts` when run as root; otherwise lists them with
// the command that installs them.
import {
  describeRemedy,
  installMissing,
  isMissing,
  type Machine,
  thisMachine,
} from "../../image/host-packages.ts";
import { debianPackages, toolPath } from "./tools.ts";

export function missingPackages(
  has: (tool: string) => boolean = (tool) => toolPath(tool) !== undefined,
): string[] {
  const missing = Object.entries(debianPackages).filter(([tool]) => !has(tool));
  return [...new Set(missing.map(([, name]) => name))].sort();
}

const testMachine: Machine = { ...thisMachine, missing: missingPackages, say: (line) => console.log(line) };

/** Installs the packages. Tests that need a package that stays missing are skipped and counted. */
export function installDebianPackages(machine: Machine = testMachine): string[] {
  const left = installMissing(machine, "the tests' real peers");
  if (left.length === 0) return [];
  machine.say(`left out and counted as skipped: the tests that need ${left.join(", ")}`);
  machine.say(describeRemedy(machine, left));
  return left;
}

/** Installs packages that only a sweep needs, and returns a reason to skip it if some are still missing. */
export function needsPackages(packages: readonly string[]): string | false {
  const left = installDebianPackages({ ...testMachine, missing: () => packages.filter(isMissing) });
  return left.length > 0 && `needs ${left.join(", ")}`;
}
