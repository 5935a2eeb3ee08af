// Encrypts the user name and password in a webhook's address.
import type { Accounting } from "#accounting.ts";
import type { Webhook } from "#domain/reports/webhook.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { encryptedSettingsFrom } from "#state/feature-levels.ts";

interface EncryptionParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "encrypt">;
}

/** Leaves the address as it is if it has no credentials, or while an older box may have to deliver to it. */
export function encryptCredentials(
  { accounting, secrets }: EncryptionParts,
  address: string,
): Pick<Webhook, "url" | "sealedUrl"> {
  const url = new URL(address);
  if (url.username + url.password === "" || accounting.query({ name: "level" }) < encryptedSettingsFrom)
    return { url: address };
  url.username = "";
  url.password = "";
  return { url: url.href, sealedUrl: secrets.encrypt(address) };
}
