// What browsers and the box exchange about passkeys. Options have the JSON form of WebAuthn, and all bytes are
// in base64url.
import { z } from "zod";

const bytes = (maxLength: number) =>
  z
    .string()
    .min(1)
    .max(maxLength)
    .regex(/^[\w-]+$/);
/** WebAuthn allows 1,023 bytes. */
export const credentialId = bytes(1_364);
const credentials = z.array(z.object({ type: z.literal("public-key"), id: z.string() }));

export const attestation = z
  .strictObject({
    id: credentialId,
    clientDataJSON: bytes(2_048),
    attestationObject: bytes(8_192),
  })
  .describe("A new passkey, from `navigator.credentials.create`.");
export type Attestation = z.output<typeof attestation>;

export const assertion = z
  .strictObject({
    id: credentialId,
    clientDataJSON: bytes(2_048),
    authenticatorData: bytes(2_048),
    signature: bytes(2_048),
  })
  .describe("A passkey's signature, from `navigator.credentials.get`.");
export type Assertion = z.output<typeof assertion>;

export const creationOptions = z.object({
  challenge: z.string(),
  rp: z.object({ id: z.string(), name: z.string() }),
  user: z.object({ id: z.string(), name: z.string(), displayName: z.string() }),
  pubKeyCredParams: z.array(z.object({ type: z.literal("public-key"), alg: z.int() })),
  excludeCredentials: credentials,
  authenticatorSelection: z.object({
    residentKey: z.literal("preferred"),
    userVerification: z.literal("preferred"),
  }),
  attestation: z.literal("none"),
  timeout: z.int(),
});
export type CreationOptions = z.output<typeof creationOptions>;

export const requestOptions = z.object({
  challenge: z.string(),
  rpId: z.string(),
  allowCredentials: credentials,
  userVerification: z.enum(["required", "preferred"]),
  timeout: z.int(),
});
export type RequestOptions = z.output<typeof requestOptions>;

export const passkeyList = z.object({
  available: z.boolean().describe("Whether passkeys work at the address that the browser has opened."),
  address: z
    .string()
    .exactOptional()
    .describe("An address at which they work. Absent if the box has no domain name."),
  passkeys: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      host: z.string().describe("The host name that the passkey was made for."),
      usable: z.boolean().describe("Whether it works at the address that the browser has opened."),
      addedAt: z.number().describe("In milliseconds since 1970."),
      usedAt: z.number().exactOptional().describe("In milliseconds since 1970."),
    }),
  ),
});
export type PasskeyList = z.output<typeof passkeyList>;
