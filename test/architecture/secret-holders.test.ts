// Makes whoever encrypts something new say which boxes get it. The records under `/q/` reach every observer, whose
// disk holds the key too. Settings name their boxes in the schema.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

/** The files that encrypt with the key of all boxes, once for each call, by where the result goes. */
const sealingCalls: Readonly<Record<string, readonly string[]>> = {
  "to voters: under /k/, or through daemon/state/access/voter-secrets.ts": [
    "features/backup/nightly-backup-setup.ts", // the passphrase
    "features/backup/nightly-backup-setup.ts", // the folder's password
    "features/integrations/webhooks/encrypted-address.ts",
    "features/integrations/webhooks/setup.ts",
    "features/network/certificates/site-certificate.ts", // the ACME account
    "features/payments/contracts.ts",
    "features/sign-in/sign-in-services.ts",
  ],
  "to every box, which serves TLS and signs people in, also while it is cut off": [
    "features/directories/source-setup.ts", // an LDAP directory's password; a cloud's goes to voters
    "features/directories/source-setup.ts", // an LDAP directory's client key
    "features/network/certificates/site-certificate.ts",
    "features/sign-in/providers/own-key.ts",
    "features/sign-in/second-factor.ts",
  ],
  "to every box, which prints, reads its printers and delivers its scans": [
    "features/jobs/clouds/clouds.ts", // a person's app password
    "features/printers/printer-accounting.ts",
    "features/printers/printer-login.ts",
    "features/printers/printer-setup.ts", // SNMP keys
    "features/scans/destinations/preferences.ts",
    "features/scans/scan-setup.ts",
  ],
  "to every box, as data about people that opens no other system": [
    "features/scim/scim-records.ts",
    ...Array<string>(5).fill("features/sign-in/providers/single-sign-on.ts"),
  ],
  "to this box's own files or settings, or to a browser": [
    "membership/members/former-members.ts", // the proof of a takeover
    "features/backup/credentials/credential-file.ts",
    "features/jobs/clouds/clouds.ts", // the ticket of a sign-in
    "features/lists/imported-pins.ts",
    "features/network/certificates/kept-certificate.ts",
    "features/payments/notification-inbox.ts",
    "features/printers/printer-setup.ts", // a removed printer, for the undo
    "http/approvals/hold-back.ts",
    "http/long-requests/request-files.ts",
    "runtime/mail/outgoing-mail-queue.ts",
  ],
};

test("every call that encrypts a secret is listed with the boxes that get it", () => {
  const daemon = join(import.meta.dirname, "../../daemon");
  const found = globSync("**/*.ts", { cwd: daemon }).flatMap((file) =>
    Array.from(readFileSync(join(daemon, file), "utf8").matchAll(/\bsecrets\.encrypt\b/g), () => file),
  );
  assert.deepEqual(found.sort(), Object.values(sealingCalls).flat().sort());
});
