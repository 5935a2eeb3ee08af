// Decides which encrypted secrets a source of users has after a change of its settings.

import {
  directoryDestination,
  maySendSourceSecret,
  refuseWithoutSecret,
} from "#domain/access/secret-destination.ts";
import type { Source } from "#domain/people/user-source.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";

type SecretChange = Partial<Pick<Source, "secret" | "sealedKey" | "options">>;

/**
 * Returns the password and the key, or "" for none. A saved one is kept only for the servers that it was given for,
 * and a key only with its certificate.
 */
export function chooseSourceSecrets(
  before: Source | undefined,
  change: SecretChange,
): Required<Pick<Source, "secret" | "sealedKey">> | Refusal {
  const options = change.options ?? before?.options ?? {};
  const choose = (name: "secret" | "sealedKey", field: string): string | Refusal => {
    const saved = before?.[name];
    if (change[name] !== undefined || !before || saved === undefined) return change[name] ?? "";
    if (!directoryDestination(before.options) || !directoryDestination(options)) return "";
    return maySendSourceSecret(before.options, options) ? saved : refuseWithoutSecret(field);
  };
  const secret = choose("secret", "password");
  if (isRefusal(secret)) return secret;
  const sealedKey = options["clientCertificate"] === undefined ? "" : choose("sealedKey", "clientKey");
  return isRefusal(sealedKey) ? sealedKey : { secret, sealedKey };
}
