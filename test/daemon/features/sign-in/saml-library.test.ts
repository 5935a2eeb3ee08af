// Fails when the SAML library changes, since the box replaces functions that are not part of its interface.
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";

/** The SHA-256 of the file that defines the replaced functions, and of the one that calls them. */
const reviewed = {
  "xml.js": "8f5da4d61a2fc5daad98d422e6a84cd3ed0e06d81e56b2a92dd6fb487cda0bcb",
  "saml.js": "37649021125ff3fa74f0c49631ab455a56cd96118610825398a5fb91b4ac949f",
};
const reviewedVersion = "5.3.0";

const advice = `@node-saml/node-saml has changed, and daemon/features/sign-in/providers/saml-library.ts replaces its private
decryptXml and getNameIdAsync. Re-read both in its lib/xml.js, and their callers in lib/saml.js: every decryption must
still go through the exports of lib/xml.js, and our getNameIdAsync must check all that theirs does. Then run
saml-encryption.test.ts, and enter the new version and hashes in saml-library.test.ts.`;

const read = (path: string): Buffer =>
  readFileSync(new URL(import.meta.resolve(`@node-saml/node-saml/${path}`)));

test("node-saml is the one for which its private functions were replaced", () => {
  const { version } = JSON.parse(String(read("package.json"))) as { version: string };
  assert.equal(version, reviewedVersion, advice);
  for (const [file, sha256] of Object.entries(reviewed))
    assert.equal(hash("sha256", read(`lib/${file}`)), sha256, advice);
});
