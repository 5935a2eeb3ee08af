// Encrypts the passwords in the data that restores have set aside, where an older version left them in plain
// text.
import { copyFileKey } from "../../../runtime/file-key.ts";
import { sealStoredSettings } from "../../../settings/settings-file.ts";
import { CertificateFiles } from "../../network/index.ts";
import { listReplacedFolders } from "./data-swap.ts";

/** Each folder gets the key that opens it, so that it is complete when it is put back. */
export async function sealReplacedSecrets(data: string): Promise<void> {
  for (const folder of await listReplacedFolders(data)) {
    await copyFileKey(data, folder);
    await sealStoredSettings(folder);
    await new CertificateFiles(folder).sealSecrets();
  }
}
