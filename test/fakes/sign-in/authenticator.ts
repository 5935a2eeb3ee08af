// A software passkey (ES256) with the browser around it, as WebAuthn describes them.
import { createHash, generateKeyPairSync, randomBytes, sign } from "node:crypto";
import { isoCBOR } from "@simplewebauthn/server/helpers";
import type { Assertion, Attestation } from "#features/sign-in/routes/passkey-shapes.ts";

type Cbor = Parameters<typeof isoCBOR.encode>[0];

/** What the browser and the device report. A test changes these to get a wrong answer. */
export interface Circumstances {
  readonly origin: string;
  readonly host?: string;
  readonly verifiesUser?: boolean;
  readonly counter?: number;
}

const sha256 = (data: string | Buffer): Buffer => createHash("sha256").update(data).digest();
const toCbor = (...entries: [string | number, Cbor][]): Buffer =>
  Buffer.from(isoCBOR.encode(new Map(entries)));

function buildAuthenticatorData(how: Circumstances, credential = Buffer.alloc(0)): Buffer {
  const { origin, host = new URL(origin).hostname, verifiesUser = true, counter = 0 } = how;
  const flagsAndCounter = Buffer.alloc(5);
  flagsAndCounter[0] = 0x01 | (verifiesUser ? 0x04 : 0) | (credential.length > 0 ? 0x40 : 0);
  flagsAndCounter.writeUInt32BE(counter, 1);
  return Buffer.concat([sha256(host), flagsAndCounter, credential]);
}

export class FakeAuthenticator {
  readonly id = randomBytes(16).toString("base64url");
  readonly #keys = generateKeyPairSync("ec", { namedCurve: "P-256" });

  create({ challenge }: { readonly challenge: string }, how: Circumstances): Attestation {
    const { x = "", y = "" } = this.#keys.publicKey.export({ format: "jwk" });
    const bytes = (text: string) => new Uint8Array(Buffer.from(text, "base64url"));
    const key = toCbor([1, 2], [3, -7], [-1, 1], [-2, bytes(x)], [-3, bytes(y)]);
    const data = buildAuthenticatorData(
      how,
      Buffer.concat([Buffer.alloc(16), Buffer.of(0, 16), bytes(this.id), key]),
    );
    const client = JSON.stringify({ type: "webauthn.create", challenge, origin: how.origin });
    const object = toCbor(["fmt", "none"], ["attStmt", new Map()], ["authData", new Uint8Array(data)]);
    return {
      id: this.id,
      clientDataJSON: Buffer.from(client).toString("base64url"),
      attestationObject: object.toString("base64url"),
    };
  }

  sign({ challenge }: { readonly challenge: string }, how: Circumstances): Assertion {
    const data = buildAuthenticatorData(how);
    const client = JSON.stringify({ type: "webauthn.get", challenge, origin: how.origin });
    return {
      id: this.id,
      clientDataJSON: Buffer.from(client).toString("base64url"),
      authenticatorData: data.toString("base64url"),
      signature: sign("sha256", Buffer.concat([data, sha256(client)]), this.#keys.privateKey).toString(
        "base64url",
      ),
    };
  }
}
