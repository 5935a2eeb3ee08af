// Reads a whole backup and changes nothing: its seal, every line, and its signature.
import { unseal } from "../seal.ts";
import { BackupReader } from "./reader.ts";

/** Reads a backup to its end. Throws {@link UnusableBackup} for any flaw. */
export async function verifyBackup(file: string, passphrase: string): Promise<void> {
  const backup = new BackupReader(file, await unseal(file, async () => passphrase));
  try {
    await backup.begin();
    await linesOf(backup, "identity");
    await linesOf(backup, "state");
    await backup.end(await linesOf(backup, "books"));
  } finally {
    await backup.close();
  }
}

async function linesOf(
  backup: BackupReader,
  section: Parameters<BackupReader["section"]>[0],
): Promise<number> {
  let lines = 0;
  for await (const _line of backup.section(section)) lines++;
  return lines;
}
