// Verifies a backup without restoring it: its encryption, every line and its signature.
import { decryptBackup } from "../backup-encryption.ts";
import { BackupReader } from "./reader.ts";

/** Reads a backup to its end. Throws {@link UnusableBackup} for any flaw. */
export async function verifyBackup(file: string, passphrase: string): Promise<void> {
  const backup = new BackupReader(file, await decryptBackup(file, async () => passphrase));
  try {
    await backup.begin();
    await countLines(backup, "identity");
    await countLines(backup, "state");
    await backup.end(await countLines(backup, "books"));
  } finally {
    await backup.close();
  }
}

async function countLines(
  backup: BackupReader,
  section: Parameters<BackupReader["section"]>[0],
): Promise<number> {
  let lines = 0;
  for await (const _line of backup.section(section)) lines++;
  return lines;
}
