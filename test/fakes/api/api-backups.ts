// Stub backup services for API tests; their backups are empty and unsigned.

import { tmpdir } from "node:os";
import { Readable } from "node:stream";
import { refuse } from "#domain/refusal.ts";
import type { BoxParts } from "./api-parts.ts";

export const stubBackups: Pick<
  BoxParts,
  "data" | "backup" | "takeBackup" | "takeOver" | "nightlyBackups" | "restores"
> = {
  data: tmpdir(),
  backup: async (file) => ({ bytes: file.length, authority: "AB:CD", journals: [] }),
  takeBackup: async (passphrase) =>
    Readable.from([`sealed under ${passphrase.length} letters`], { objectMode: false }),
  nightlyBackups: {
    runDue: async () => undefined,
    run: async () => undefined,
    verifyLatest: async () => undefined,
  },
  takeOver: async () => refuse("takeover-unproven"),
  restores: {
    failure: undefined,
    findUploaded: async () => undefined,
    upload: async () => refuse("backup-unusable", { detail: "no-backup" }),
    discard: async () => undefined,
    runAlone: (restore) => restore(),
    begin: async () => refuse("backup-unusable", { detail: "backup-gone" }),
  },
};
