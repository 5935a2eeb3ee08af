// Encrypts the passwords in the data that restores have set aside, where an older version left them in plain
// text.

import { CertificateFiles } from "#features/network/index.ts";
import { copyFileKey } from "#runtime/crypto/file-key.ts";
import { encryptStoredSettings } from "#settings/settings-file.ts";
import { listReplacedFolders } from "./data-swap.ts";

/** Each folder gets the key that opens it, so that it is complete when it is put back. */
export async function encryptReplacedSecrets(data: string): Promise<void> {
  for (const folder of await listReplacedFolders(data)) {
    await copyFileKey(data, folder);
    await encryptStoredSettings(folder);
    await new CertificateFiles(folder).encryptSecrets();
  }
}
