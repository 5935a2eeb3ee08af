// Tests that a folder in Nextcloud stays with the account in which its owner chose it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defaultScanPreferences } from "#domain/jobs/scans/scan-preferences.ts";
import { buildTrialFile, CloudFolders } from "#features/scans/destinations/cloud-folders.ts";
import { systemClock } from "#runtime/clock.ts";
import { answerQueries } from "#test/fakes/partial.ts";
import { amelie } from "../scan-fixture.ts";

test("a sign-in to another Nextcloud account does not redirect a person's scans", async () => {
  const address = "https://cloud.example";
  const requested: string[] = [];
  for (const account of ["amelie", "hugo"]) {
    const query = answerQueries({
      clouds: () => ({
        nextcloud: { kind: "nextcloud", address, account, login: account, secret: "sealed", since: 0 },
      }),
      "scan-preferences": () => ({
        ...defaultScanPreferences,
        cloud: { kind: "nextcloud", account: "amelie", path: "Scans" },
      }),
    });
    await new CloudFolders({
      accounting: { query },
      secrets: { decrypt: (text) => text },
      http: {
        open: async (url) => {
          requested.push(String(url));
          throw new Error("no answer");
        },
      },
      nextcloud: () => address,
      clock: systemClock,
    }).deliver(amelie, buildTrialFile("en"), new AbortController().signal);
  }
  assert.deepEqual(requested, [`${address}/remote.php/dav/files/amelie/Scans/`]);
});
