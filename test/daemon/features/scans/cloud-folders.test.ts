// Tests that a folder in Nextcloud stays with the account in which its owner chose it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildTrialFile, CloudFolders } from "../../../../daemon/features/scans/cloud-folders.ts";
import { systemClock } from "../../../../daemon/runtime/clock.ts";
import { amelie } from "./scan-fixture.ts";

test("a sign-in to another Nextcloud account does not redirect a person's scans", async () => {
  const address = "https://cloud.example";
  const requested: string[] = [];
  for (const account of ["amelie", "hugo"]) {
    const answers = {
      clouds: { nextcloud: { address, account, login: account, secret: "sealed" } },
      "scan-preferences": { cloud: { kind: "nextcloud", account: "amelie", path: "Scans" } },
    };
    await new CloudFolders({
      accounting: { query: ({ name }: { name: keyof typeof answers }) => answers[name] } as never,
      secrets: { unseal: (text) => text },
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
