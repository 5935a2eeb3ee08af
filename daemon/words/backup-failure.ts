// Says why a backup failed, and what to do.
import type { BackupProblem } from "../domain/boxes/nightly-backup.ts";
import { type Language, say } from "./say.ts";

export const backupFailureFacts = (language: Language, problem: BackupProblem) => ({
  problem: say(language, `detail.${problem}`),
  remedy: say(language, `backup.remedy.${problem}`),
});
