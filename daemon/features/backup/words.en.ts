// All English texts of backups and restores.
import { nightlyBackup } from "./words/nightly-backup.en.ts";
import { restore } from "./words/restore.en.ts";

export const words = { ...nightlyBackup, ...restore };
