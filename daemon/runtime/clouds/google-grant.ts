// The grant by which a Google service account acts for a user: the request, and what its refusals mean.
import { createPrivateKey, type KeyObject } from "node:crypto";
import { parseLimitedJson } from "../formats/json-limits.ts";
import { CloudError, type CloudProblem } from "./cloud-problem.ts";
import type { CloudAnswer } from "./cloud-request.ts";

export interface GoogleCredentials {
  readonly cloud: "google";
  /** The text of the service account's key file (JSON). */
  readonly secret: string;
  /** The address of the user for whom the account acts: an administrator, or a mailbox. */
  readonly subject: string;
}

/** The key file names an address too. It is ignored, so that a file cannot send the box elsewhere. */
const address = "https://oauth2.googleapis.com/token";
const assertionSeconds = 3600;

interface ServiceAccount {
  readonly email: string;
  /** The service account's id, typed into Google's Admin console to let it act for the domain's users. */
  readonly clientId: string;
  readonly key: KeyObject;
}

function readServiceAccount(keyFile: string): ServiceAccount {
  try {
    const file = parseLimitedJson(keyFile.trim()) as Readonly<Record<string, unknown>>;
    const [email, key] = [file["client_email"], createPrivateKey(String(file["private_key"]))];
    if (typeof email === "string" && (key.asymmetricKeyDetails?.modulusLength ?? 0) >= 2048)
      return { email, key, clientId: String(file["client_id"] ?? "") };
  } catch {
    // The parser's message could quote the key, so it is dropped.
  }
  throw new CloudError("key-unreadable");
}

export async function buildGoogleGrant(
  { secret, subject }: GoogleCredentials,
  scope: string,
  now: number,
): Promise<{ readonly address: string; readonly form: Record<string, string> }> {
  const { email, key } = readServiceAccount(secret);
  const { SignJWT } = await import("jose");
  const iat = Math.floor(now / 1000);
  const claims = { iss: email, sub: subject, aud: address, scope, iat, exp: iat + assertionSeconds };
  const assertion = await new SignJWT(claims).setProtectedHeader({ alg: "RS256", typ: "JWT" }).sign(key);
  return { address, form: { grant_type: "urn:ietf:params:oauth:grant-type:jwt-bearer", assertion } };
}

/** Matched against the code and the description, because several causes share the code `invalid_grant`. */
const problemsByText: readonly (readonly [RegExp, CloudProblem])[] = [
  [/^(unauthorized_client|access_denied|admin_policy_enforced):/, "delegation-missing"],
  [/^disabled_client:/, "application-disabled"],
  [/^(deleted_client|invalid_client):|account not found/i, "application-unknown"],
  [/JWT Signature/i, "key-refused"],
  [/short-lived token/i, "clock-wrong"],
  [/Invalid email|Not a valid email|Invalid principal/i, "subject-unknown"],
];

/** The detail of `delegation-missing` is the client ID that the delegation has to name. */
export function explainGoogleRefusal(
  { status, body }: CloudAnswer,
  { secret }: GoogleCredentials,
): CloudError {
  const parts = [body["error"], body["error_description"]].map((one) => (typeof one === "string" ? one : ""));
  const text = parts[0] === "" ? `HTTP ${status}` : parts.join(": ");
  const problem = problemsByText.find(([pattern]) => pattern.test(text))?.[1] ?? "cloud-refused";
  return new CloudError(
    problem,
    problem === "delegation-missing" ? readServiceAccount(secret).clientId : text,
  );
}
