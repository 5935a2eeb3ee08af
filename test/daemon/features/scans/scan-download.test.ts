// Tests who may download a scan in the portal.
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import type { ScanId, ScannerName, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound } from "#domain/refusal.ts";
import { downloadScan } from "#features/scans/scan-download.ts";
import type { Scan } from "#features/scans/scan-store.ts";
import type { ScansContext } from "#features/scans/service.ts";
import { partial } from "#test/fakes/partial.ts";

/** Downloads one of Ann's scans. Scans of the office's scanner may only go by mail. */
async function download(user: string, scanner: string): Promise<string> {
  const scans = partial<ScansContext["scans"]>({
    targets: (_user, at) => (at === "office" ? ["mail"] : ["portal", "mail"]),
    personal: partial<ScansContext["scans"]["personal"]>({
      read: async (reader, id) =>
        reader === "ann"
          ? { scan: partial<Scan>({ scanner: scanner as ScannerName }), document: Readable.from([]) }
          : notFound("scan", id),
    }),
  });
  const me = partial<User>({ id: user as UserId });
  const outcome = await downloadScan(partial<ScansContext>({ scans }), me, "s-1" as ScanId, undefined);
  return isRefusal(outcome) ? outcome.refused : "done";
}

test("a scan is downloaded only by its owner, who needs the right to scan to the portal at that scanner", async () => {
  assert.equal(await download("ann", "hall"), "done");
  assert.equal(await download("ann", "office"), "right-missing");
  assert.equal(await download("bob", "hall"), "no-such-thing");
});
