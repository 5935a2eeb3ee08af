// Says why a backup failed, and what to do.
import type { BackupFailure } from "#domain/boxes/nightly-backup.ts";
import { type Language, say } from "../say.ts";
import { explainConnectionLine } from "./connection-failure.ts";

export const backupFailureFacts = (
  language: Language,
  { problem, told }: Pick<BackupFailure, "problem" | "told">,
) => ({
  problem: say(language, `detail.${problem}`),
  remedy: explainConnectionLine(language, told) ?? say(language, `backup.remedy.${problem}`),
});
