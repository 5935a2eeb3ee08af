// Keeps the choice of the box's own address in `boxOrigin`. A second choice would have to ask for the public address.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

/** The features that ask for the public address, with the reason of each that does not call `boxOrigin` for it. */
const readers = [
  "diagnosis/findings/machine.ts", // advises to set one
  "network/box-origin.ts",
];

test("only boxOrigin builds a link from the public address", () => {
  const features = join(import.meta.dirname, "../../daemon/features");
  const found = globSync("**/*.ts", { cwd: features }).filter((file) =>
    readFileSync(join(features, file), "utf8").includes('name: "public-address"'),
  );
  assert.deepEqual(found.sort(), readers);
});

/** The console's files that read the browser's own address, which may be a loopback one, and what for. */
const browserReaders = [
  "integrations/api-reference/detail.tsx", // a command for this very computer
  "parts/box-origin.ts",
  "sign-in/sign-in-service-form.tsx", // compares it, and hands out none
];

test("the console hands out the browser's address only through useBoxOrigin", () => {
  const admin = join(import.meta.dirname, "../../webui/admin");
  const found = globSync("**/*.{ts,tsx}", { cwd: admin }).filter((file) =>
    /\blocation\.(origin|host)|useLinkOrigin\(\)/.test(readFileSync(join(admin, file), "utf8")),
  );
  assert.deepEqual(found.sort(), browserReaders);
});
