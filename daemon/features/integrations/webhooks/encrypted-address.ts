// Encrypts the user name and password in a webhook's address.
import type { Webhook } from "#domain/reports/webhook.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";

/** Leaves the address as it is if it has no credentials. */
export function encryptCredentials(
  { secrets }: { readonly secrets: Pick<Secrets, "encrypt"> },
  address: string,
): Pick<Webhook, "url" | "sealedUrl"> {
  const url = new URL(address);
  if (url.username + url.password === "") return { url: address };
  url.username = "";
  url.password = "";
  return { url: url.href, sealedUrl: secrets.encrypt(address) };
}
