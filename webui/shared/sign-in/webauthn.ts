// Calls the browser's WebAuthn functions with the box's options, which have all bytes in base64url.
import type {
  Assertion,
  Attestation,
  CreationOptions,
  RequestOptions,
} from "#features/sign-in/routes/passkey-shapes.ts";

/** The browser gave no passkey: the user cancelled, time ran out, or the device has none. */
export class PasskeyError extends Error {
  /** The device already holds one of the user's passkeys, and so made no other. */
  get isDuplicate(): boolean {
    return this.cause instanceof DOMException && this.cause.name === "InvalidStateError";
  }
}

const decode = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (char) => char.charCodeAt(0));

const encode = (bytes: ArrayBuffer): string =>
  btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

const decodeId = <T extends { id: string }>(named: T) => ({ ...named, id: decode(named.id) });

async function askBrowser(ask: () => Promise<Credential | null>): Promise<PublicKeyCredential> {
  try {
    const credential = await ask();
    if (credential instanceof PublicKeyCredential) return credential;
  } catch (cause) {
    throw new PasskeyError("refused by the browser", { cause });
  }
  throw new PasskeyError("no passkey");
}

export async function createPasskey(options: CreationOptions): Promise<Attestation> {
  const publicKey = {
    ...options,
    challenge: decode(options.challenge),
    user: decodeId(options.user),
    excludeCredentials: options.excludeCredentials.map(decodeId),
  };
  const { id, response } = await askBrowser(() => navigator.credentials.create({ publicKey }));
  const { clientDataJSON, attestationObject } = response as AuthenticatorAttestationResponse;
  return { id, clientDataJSON: encode(clientDataJSON), attestationObject: encode(attestationObject) };
}

export async function signWithPasskey(options: RequestOptions): Promise<Assertion> {
  const publicKey = {
    ...options,
    challenge: decode(options.challenge),
    allowCredentials: options.allowCredentials.map(decodeId),
  };
  const { id, response } = await askBrowser(() => navigator.credentials.get({ publicKey }));
  const { clientDataJSON, authenticatorData, signature } = response as AuthenticatorAssertionResponse;
  return {
    id,
    clientDataJSON: encode(clientDataJSON),
    authenticatorData: encode(authenticatorData),
    signature: encode(signature),
  };
}
