// Decrypts the secrets of a source.

import { openSecret, type SecretReader } from "#access/record-secrets.ts";
import type { Source } from "#domain/people/user-source.ts";

interface SourceSecrets {
  readonly password: string | undefined;
  /** The private key (PEM) of a directory's client certificate. */
  readonly clientKey?: string | undefined;
}

export const decryptSource = (reader: SecretReader, { name, secret, sealedKey }: Source): SourceSecrets => ({
  password: openSecret(reader, { kind: "source", name }, secret),
  clientKey: openSecret(reader, { kind: "source", name }, sealedKey),
});
