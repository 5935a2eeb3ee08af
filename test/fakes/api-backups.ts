// Backups of a box of tests: empty, and unsigned.
import { Readable } from "node:stream";
import { tmpdir } from "node:os";
import type { Deps } from "../../daemon/deps.ts";
import { refuse } from "../../daemon/domain/refusal.ts";

export const backupsOfNobody: Pick<Deps, "data" | "backup" | "takeBackup" | "nightlyBackups" | "restores"> = {
  data: tmpdir(),
  backup: async (file) => ({ bytes: file.length, authority: "AB:CD", journals: [] }),
  takeBackup: async (passphrase) =>
    Readable.from([`sealed under ${passphrase.length} letters`], { objectMode: false }),
  nightlyBackups: {
    start: () => ({ soon: async () => undefined, stop: async () => undefined }),
    runDue: async () => undefined,
    run: async () => undefined,
  },
  restores: {
    failure: undefined,
    brought: async () => undefined,
    take: async () => refuse("backup-unusable", { detail: "no-backup" }),
    discard: async () => undefined,
    begin: async () => refuse("backup-unusable", { detail: "backup-gone" }),
  },
};
