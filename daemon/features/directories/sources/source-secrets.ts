// Opens the sealed secrets of a source.
import type { Source } from "../../../domain/people/user-source.ts";
import type { Secrets } from "../../../runtime/secrets.ts";

interface SourceSecrets {
  readonly password: string | undefined;
  /** The private key (PEM) of a directory's client certificate. */
  readonly clientKey?: string | undefined;
}

export const unsealSource = (
  secrets: Pick<Secrets, "unseal">,
  { secret, sealedKey }: Source,
): SourceSecrets => ({
  password: secret === undefined ? undefined : secrets.unseal(secret),
  clientKey: sealedKey === undefined ? undefined : secrets.unseal(sealedKey),
});
