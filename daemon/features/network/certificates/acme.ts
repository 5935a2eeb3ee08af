// Carries out one order at an ACME server (RFC 8555): an account, perhaps bound to one the school has there, proof over HTTP that the names
// lead here, and the certificate. Proof by DNS would need a person at each renewal.
import { generateKeyPairSync } from "node:crypto";
import { asFetch, type HttpClient } from "../../../runtime/outgoing/http-client.ts";

export interface AcmeSettings {
  readonly directory: string;
  readonly email: string;
  /** The first is the one people are told. */
  readonly names: readonly string[];
  /** External account binding: what the server's operator handed out. */
  readonly keyId?: string;
  readonly hmac?: string;
  /** PEM: who vouches for the server itself, where no browser knows them. */
  readonly root?: string;
}

export const acmeSteps = ["directory", "account", "order", "proof", "certificate"] as const;
export type AcmeStep = (typeof acmeSteps)[number];

/** Failure of an order: its step, and the server's own words. */
export interface AcmeProblem {
  readonly kind: "unreachable" | "untrusted" | "not-acme" | "account" | "order" | "proof" | "certificate";
  /** The reason, in the server's or the system's own words. */
  readonly detail: string;
}

/** A failed order at an ACME server, with the problem to show. */
export class AcmeFailure extends Error {
  override readonly name = "AcmeFailure";
  readonly problem: AcmeProblem;
  constructor(problem: AcmeProblem, cause: unknown) {
    super(problem.detail, { cause });
    this.problem = problem;
  }
}

export interface OrderParts {
  /** PEM; the same for as long as the account is meant to be the same. */
  readonly accountKey: string;
  /** Sets the answer at /.well-known/acme-challenge/<token>; undefined: none any more. */
  readonly prove: (token: string, answer: string | undefined) => void;
  readonly reached: (step: AcmeStep) => void;
  readonly http: HttpClient;
}

/** Longer than any of its answers takes; each is a page of text. */
const answerMs = 30_000;
/** While it looks for the proof, or signs: asked again after 1, 2, 4 … 15 seconds, for some two minutes. */
const polling = { backoffAttempts: 12, backoffMin: 1_000, backoffMax: 15_000 };
/** A server's own words may be a page. */
const longestDetail = 300;

/** Makes the key of an ACME account: P-256, in PEM. */
export const newAccountKey = (): string =>
  String(
    generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ format: "pem", type: "pkcs8" }),
  );

/** Orders a certificate, and answers its chain and its key in PEM. Throws AcmeFailure. */
export async function orderCertificate(
  settings: AcmeSettings,
  { accountKey, prove, reached, http }: OrderParts,
): Promise<{ readonly chain: string; readonly key: string }> {
  const { Client, axios, crypto } = await library();
  const transport = {
    adapter: "fetch",
    env: { fetch: asFetch(http, { timeoutMs: answerMs, authority: settings.root }) },
  };
  Object.assign(axios.defaults, transport);
  // The library would try an unreachable server for a minute, while a page waits.
  Object.assign(axios.defaults["acmeSettings" as never] as object, {
    retryMaxAttempts: 1,
    retryDefaultDelay: 1,
  });
  let step: AcmeStep = "directory";
  const at = (next: AcmeStep): void => reached((step = next));
  const { keyId, hmac, names } = settings;
  const client = new Client({
    directoryUrl: settings.directory,
    accountKey,
    ...polling,
    ...(keyId === undefined || hmac === undefined
      ? {}
      : { externalAccountBinding: { kid: keyId, hmacKey: hmac } }),
  });
  try {
    at("directory");
    // Fetches the directory with a client of its own: the library loses what an unreachable server answers.
    const { data } = await axios.create(transport).get(settings.directory);
    if (typeof data?.newNonce !== "string") throw new Error("no newNonce");
    at("account");
    await client.createAccount({ termsOfServiceAgreed: true, contact: [`mailto:${settings.email}`] });
    at("order");
    const order = await client.createOrder({ identifiers: names.map((value) => ({ type: "dns", value })) });
    const authorizations = await client.getAuthorizations(order);
    at("proof");
    for (const { status, challenges } of authorizations) {
      if (status === "valid") continue;
      const challenge = challenges.find(({ type }) => type === "http-01");
      if (!challenge) throw new Error("http-01 is not offered");
      prove(challenge.token, await client.getChallengeKeyAuthorization(challenge));
      try {
        await client.completeChallenge(challenge);
        await client.waitForValidStatus(challenge);
      } finally {
        prove(challenge.token, undefined);
      }
    }
    at("certificate");
    const [key, request] = await crypto.createCsr(
      { altNames: [...names] },
      await crypto.createPrivateEcdsaKey(),
    );
    const chain = await client.getCertificate(await client.finalizeOrder(order, request));
    return { chain, key: String(key) };
  } catch (error) {
    throw new AcmeFailure(problemOf(step, error), error);
  }
}

function problemOf(step: AcmeStep, error: unknown): AcmeProblem {
  const { code = "", message } = error as { code?: string; message: string };
  const detail = (message || code).replaceAll(/\s+/g, " ").slice(0, longestDetail);
  if (/CERT|SIGNATURE|ISSUER|ERR_TLS/.test(code))
    return { kind: "untrusted", detail: detail.replace(/;.*/, "") }; // Node's own advice follows
  if (/^(E[A-Z]+|ERR_PROXY_.*|UND_.*)$/.test(code)) return { kind: "unreachable", detail };
  return { kind: step === "directory" ? "not-acme" : step, detail };
}

/** Loaded only where something is ordered: some 30 MB that a box needs every two months. */
async function library() {
  await import("reflect-metadata");
  return (await import("acme-client")).default;
}
