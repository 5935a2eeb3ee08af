// Tests that the tests' Debian packages are installed only on request and as root, and otherwise listed as missing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Machine, requirePackages } from "#image/host-packages.ts";
import { leaveForRest } from "#test/runner/quick.ts";
import { checkDebianPackages, missingPackages } from "./debian.ts";
import { debianPackages, needs, toolPath } from "./tools.ts";

function machine(options: { root: boolean; hasApt?: boolean; missing: string[]; brings?: string[] }) {
  let missing = options.missing;
  const printed: string[] = [];
  const ran: string[] = [];
  const made: Machine = {
    root: options.root,
    hasApt: options.hasApt ?? true,
    missing: () => missing,
    apt: (...args) => {
      ran.push(args.join(" "));
      if (args[0] === "install")
        missing = missing.filter((name) => !(options.brings ?? options.missing).includes(name));
      return 0;
    },
    say: (line) => printed.push(line),
  };
  return { made, said: printed, ran };
}

test("if no Debian package is missing, nothing is run or printed", () => {
  const { made, said: printed, ran } = machine({ root: true, missing: [] });
  assert.deepEqual(checkDebianPackages({ install: true }, made), []);
  assert.deepEqual([printed, ran], [[], []]);
});

test("as root, missing Debian packages are installed and listed", () => {
  const { made, said: printed, ran } = machine({ root: true, missing: ["socat", "strace"] });
  assert.deepEqual(checkDebianPackages({ install: true }, made), []);
  assert.deepEqual(ran, ["update", "install -y --no-install-recommends socat strace"]);
  assert.match(printed.join("\n"), /socat strace/);
});

test("as root without a network, missing packages are listed with the install command", () => {
  const { made, said: printed } = machine({ root: true, missing: ["socat", "strace"], brings: ["socat"] });
  assert.deepEqual(checkDebianPackages({ install: true }, made), ["strace"]);
  assert.match(
    printed.join("\n"),
    /counted as skipped: the tests that need strace\n.*apt-get install -y --no-install-recommends strace$/,
  );
});

test("without root, nothing is installed and the install command is printed", () => {
  const { made, said: printed, ran } = machine({ root: false, missing: ["socat"] });
  assert.deepEqual(checkDebianPackages({ install: true }, made), ["socat"]);
  assert.deepEqual(ran, []);
  assert.equal(
    printed.at(-1),
    "this brings them: sudo apt-get update && sudo apt-get install -y --no-install-recommends socat",
  );
});

test("a build installs missing packages as root, and otherwise exits with the install command", () => {
  const missing = ["mtools"];
  const { made, ran } = machine({ root: true, missing });
  requirePackages("the image", missing, made);
  assert.equal(ran.at(-1), "install -y --no-install-recommends mtools");
  assert.throws(
    () => requirePackages("the image", missing, machine({ root: false, missing }).made),
    /the image needs mtools; this brings them: sudo apt-get .* mtools$/,
  );
  assert.throws(
    () => requirePackages("the image", missing, machine({ root: true, hasApt: false, missing }).made),
    /has no apt-get/,
  );
});

test("every external test tool names its package, and a missing one gives a reason to skip", () => {
  assert.deepEqual(
    missingPackages(() => true),
    [],
  );
  assert.deepEqual(
    missingPackages(() => false),
    [...new Set(Object.values(debianPackages))].sort(),
  );
  assert.deepEqual(
    missingPackages((tool) => tool !== "ipptool"),
    ["cups-ipp-utils"],
  );
  assert.match(toolPath("sh") ?? "", /\/sh$/);
  assert.equal(toolPath("no-such-program"), undefined);
  const present = Object.keys(debianPackages).filter((tool) => toolPath(tool) !== undefined);
  for (const tool of Object.keys(debianPackages) as (keyof typeof debianPackages)[]) {
    const reason = needs(tool);
    assert.equal(
      reason,
      leaveForRest() ||
        (present.includes(tool) ? false : `needs ${tool}: apt-get install ${debianPackages[tool]}`),
    );
  }
});

test("test:all names missing Debian packages and installs none without --install, even as root", () => {
  const { made, said: printed, ran } = machine({ root: true, missing: ["socat"] });
  assert.deepEqual(checkDebianPackages({ install: false }, made), ["socat"]);
  assert.deepEqual(ran, []);
  assert.match(printed.join("\n"), /the tests that need socat.*--install$/s);
});
