// Orders a certificate from an ACME server (RFC 8555): creates an account (optionally bound to an existing
// external one), answers the HTTP-01 challenges and downloads the certificate. DNS challenges are not used
// because each renewal would need manual work.

import { generateKeyPairSync } from "node:crypto";
import {
  classifyConnectionError,
  formatConnectionFailure,
  isCertificateFailure,
} from "#domain/boxes/connection-failure.ts";
import type { DeepReadonly } from "#domain/deep-readonly.ts";
import type { KeyType } from "#runtime/network/client-hello.ts";
import { asFetch, type HttpClient } from "#runtime/outgoing/http-client.ts";
import type { AcmeOrderBody, CertificateView } from "../routes/certificate.ts";

export type AcmeSettings = DeepReadonly<Omit<AcmeOrderBody, "agreed">>;

export type AcmeStep = NonNullable<NonNullable<CertificateView["acme"]>["step"]>;

/** Why a certificate order failed. */
export interface AcmeProblem {
  readonly kind: "unreachable" | "untrusted" | "not-acme" | "account" | "order" | "proof" | "certificate";
  /** The error message from the ACME server or the operating system. */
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

/** The `answer` that an ACME server expects at http://<name>/.well-known/acme-challenge/<token>. */
export interface AcmeProof {
  readonly name: string;
  readonly token: string;
  readonly answer: string;
}

export interface AcmeOrderParts {
  readonly keyType: KeyType;
  /** The ACME account's private key in PEM. A different key means a different account. */
  readonly accountKey: string;
  /**
   * Publishes a challenge response at every box, since the server may ask any address of the name (RFC 8555
   * §8.3).
   */
  readonly prove: (proof: AcmeProof) => Promise<void>;
  readonly reached: (step: AcmeStep) => void;
  readonly http: HttpClient;
}

/** Request timeout. It is generous, since ACME responses are small. */
const requestTimeoutMs = 30_000;
/** While the server validates or signs, poll after 1, 2, 4 … 15 seconds, for about two minutes in total. */
const polling = { backoffAttempts: 12, backoffMin: 1_000, backoffMax: 15_000 };
/** Error messages are truncated because a server may return a whole page. */
const maxDetailLength = 300;

/** Makes the key of an ACME account: P-256, in PEM. */
export const generateAcmeAccountKey = (): string =>
  String(
    generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ format: "pem", type: "pkcs8" }),
  );

/** Orders a certificate and returns its chain and private key in PEM. Throws AcmeFailure. */
export async function orderCertificate(
  settings: AcmeSettings,
  { keyType, accountKey, prove, reached, http }: AcmeOrderParts,
): Promise<{ readonly chain: string; readonly key: string }> {
  const { Client, axios, crypto } = await loadAcmeLibrary();
  const transport = {
    adapter: "fetch",
    env: { fetch: asFetch(http, { timeoutMs: requestTimeoutMs, authority: settings.root }) },
  };
  Object.assign(axios.defaults, transport);
  // By default the library retries an unreachable server for a minute, too long for an administrator waiting
  // on the page.
  Object.assign((axios.defaults as typeof axios.defaults & { acmeSettings: object }).acmeSettings, {
    retryMaxAttempts: 1,
    retryDefaultDelay: 1,
  });
  let step: AcmeStep = "directory";
  const enterStep = (next: AcmeStep): void => reached((step = next));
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
    enterStep("directory");
    // Fetch the directory with a separate client, because the library's own client swallows connection
    // errors.
    const { data } = await axios.create(transport).get(settings.directory);
    if (typeof data?.newNonce !== "string") throw new Error("no newNonce");
    enterStep("account");
    await client.createAccount({ termsOfServiceAgreed: true, contact: [`mailto:${settings.email}`] });
    enterStep("order");
    const order = await client.createOrder({ identifiers: names.map((value) => ({ type: "dns", value })) });
    const authorizations = await client.getAuthorizations(order);
    enterStep("proof");
    for (const { status, identifier, challenges } of authorizations) {
      if (status === "valid") continue;
      const challenge = challenges.find(({ type }) => type === "http-01");
      if (!challenge) throw new Error("http-01 is not offered");
      const answer = await client.getChallengeKeyAuthorization(challenge);
      await prove({ name: identifier.value, token: challenge.token, answer });
      await client.completeChallenge(challenge);
      await client.waitForValidStatus(challenge);
    }
    enterStep("certificate");
    const [key, request] = await crypto.createCsr(
      { altNames: [...names] },
      await (keyType === "rsa" ? crypto.createPrivateRsaKey() : crypto.createPrivateEcdsaKey()),
    );
    const chain = await client.getCertificate(await client.finalizeOrder(order, request));
    return { chain, key: String(key) };
  } catch (error) {
    throw new AcmeFailure(toAcmeProblem(step, error), error);
  }
}

function toAcmeProblem(step: AcmeStep, error: unknown): AcmeProblem {
  const { code = "", message } = error as { code?: string; message: string };
  const detail = (message || code).replaceAll(/\s+/g, " ").slice(0, maxDetailLength);
  const failure = classifyConnectionError(error);
  if (failure) {
    const kind = failure.problem === "block-page" ? "not-acme" : "unreachable";
    return {
      kind: isCertificateFailure(failure) ? "untrusted" : kind,
      detail: formatConnectionFailure(failure),
    };
  }
  return { kind: step === "directory" ? "not-acme" : step, detail };
}

/** Loads the ACME library lazily: it takes about 30 MB and is needed only every two months. */
async function loadAcmeLibrary() {
  await import("reflect-metadata");
  return (await import("acme-client")).default;
}
