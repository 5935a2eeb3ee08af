// Joins a box to a cluster. Finds the cluster whose certificate authority matches the fingerprint in the join
// token, presents the token's secret, and receives a certificate for the box's own private key.
import { X509Certificate } from "node:crypto";
import { request } from "node:https";
import { connect, type DetailedPeerCertificate } from "node:tls";
import { errorMessage } from "../error-message.ts";
import {
  fingerprintOf,
  hostOf,
  isValidIdentity,
  makeCertificateRequest,
  type NodeIdentity,
  portOf,
} from "../peers/certificate-authority.ts";
import { type PeerCall, type Peers, readJson } from "../peers/peer-server.ts";
import { StoreUnavailable } from "../store.ts";
import { hashJoinSecret, type Token } from "./join-token.ts";

/** What a box reports about itself when it asks to join a cluster. */
export interface Applicant {
  readonly node: string;
  readonly name: string;
  readonly version: string;
  /**
   * The feature level that the box's software supports. A cluster enables new features once all its boxes
   * support them.
   */
  readonly level: number;
  /** `host:port` where the others reach it. */
  readonly addresses: readonly string[];
  /** Set if the box was a member before, and now rejoins under its old identity. */
  readonly returns?: boolean;
  /** The number of the last entry in the journal of a box that returns. */
  readonly journalEnd?: number;
}

export interface Admission<Welcome> {
  readonly identity: NodeIdentity;
  readonly welcome: Welcome;
}

/** The cluster's refusal to admit a box, with a refusal code. */
export interface JoinRefusal {
  readonly refused: string;
  readonly with?: Readonly<Record<string, string | number>>;
}

interface JoinOptions {
  readonly clock: { after(ms: number, act: () => void): () => void };
}

const path = "join";
const timeoutMs = 10_000;

/**
 * Asks a cluster to admit this box with a token. Throws {@link StoreUnavailable} if that cluster answers at
 * none of the token's addresses.
 */
export async function joinCluster<Welcome>(
  token: Token,
  applicant: Applicant,
  { clock }: JoinOptions,
): Promise<Admission<Welcome> | JoinRefusal> {
  const { key, csr } = await makeCertificateRequest();
  let lastError: unknown;
  for (const address of token.addresses) {
    let ca: string;
    try {
      ca = await fetchPinnedCa(address, token.pin, clock);
    } catch (error) {
      lastError = error;
      continue;
    }
    // This request reveals the join token's secret, so do not try further addresses: they would give the same
    // answer.
    const answer = await sendJoinRequest<Welcome>(
      address,
      ca,
      { ...applicant, secret: token.secret, csr },
      clock,
    );
    if ("refused" in answer) return answer;
    const identity: NodeIdentity = { node: applicant.node, key, certificate: answer.certificate, ca };
    if (!isValidIdentity(identity))
      throw new StoreUnavailable("the certificate that came back is not for this box");
    return { identity, welcome: answer.welcome };
  }
  throw new StoreUnavailable(`no box of the token answers: ${errorMessage(lastError)}`, { cause: lastError });
}

/**
 * Fetches the certificate authority of the box at `address`, and checks that it is the one that the token
 * pins. Sends no data.
 */
function fetchPinnedCa(address: string, pin: string, clock: JoinOptions["clock"]): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect({
      host: hostOf(address),
      port: portOf(address),
      rejectUnauthorized: false,
      minVersion: "TLSv1.3",
    });
    const cancel = clock.after(timeoutMs, () =>
      socket.destroy(new StoreUnavailable(`${address} does not answer`)),
    );
    socket.once("close", cancel);
    socket.once("error", reject);
    socket.once("secureConnect", () => {
      const leaf = socket.getPeerCertificate(true);
      const ca = findPinnedCa(leaf, pin);
      socket.destroy();
      if (ca === undefined)
        reject(new StoreUnavailable(`what answers at ${address} is not the cluster of this token`));
      else resolve(ca);
    });
  });
}

function findPinnedCa(leaf: DetailedPeerCertificate, pin: string): string | undefined {
  const raw = leaf.issuerCertificate?.raw;
  if (raw === undefined || leaf.raw === undefined) return undefined;
  const ca = new X509Certificate(raw);
  const pem = ca.toString();
  return fingerprintOf(pem) === pin && new X509Certificate(leaf.raw).verify(ca.publicKey) ? pem : undefined;
}

type JoinResponse<Welcome> = { readonly certificate: string; readonly welcome: Welcome } | JoinRefusal;

function sendJoinRequest<Welcome>(
  address: string,
  ca: string,
  body: object,
  clock: JoinOptions["clock"],
): Promise<JoinResponse<Welcome>> {
  return new Promise((resolve, reject) => {
    const outgoing = request({
      host: hostOf(address),
      port: portOf(address),
      method: "POST",
      path: `/${path}`,
      ca,
      agent: false,
      minVersion: "TLSv1.3",
      headers: { "content-type": "application/json" },
      // Accept any node certified by that authority.
      checkServerIdentity: () => undefined,
    });
    const cancel = clock.after(timeoutMs, () => outgoing.destroy(new Error(`${address} does not answer`)));
    outgoing.once("close", cancel);
    outgoing.once("error", (error) =>
      reject(new StoreUnavailable(`the cluster did not answer: ${error.message}`, { cause: error })),
    );
    outgoing.once("response", (answer) => {
      readJson<JoinResponse<Welcome> & { problem?: string }>(answer).then((parsed) => {
        if (answer.statusCode === 200) resolve(parsed);
        else
          reject(
            new StoreUnavailable(
              `the cluster could not let this box in: ${parsed.problem ?? answer.statusCode}`,
            ),
          );
      }, reject);
    });
    outgoing.end(JSON.stringify(body));
  });
}

/**
 * The request that a box sends to join the cluster or to renew its certificate. The receiving box validates
 * the fields.
 */
export interface Request extends Applicant {
  readonly secretHash: string;
  readonly csr: string;
}

/**
 * Serves join requests, which need no client certificate. `admit` consumes the token and returns the new
 * box's certificate and welcome data, or a refusal.
 */
export function serveJoin<Welcome>(
  peers: Pick<Peers, "serve">,
  admit: (request: Request) => Promise<JoinResponse<Welcome>>,
): void {
  peers.serve(
    path,
    async ({ body }: PeerCall) => {
      const input = await readJson<Partial<Applicant & { secret: string; csr: string }>>(body).catch(
        () => ({}) as Record<string, never>,
      );
      const { node, name, version, level = 1, addresses, secret, csr, returns, journalEnd } = input;
      const hasValidTexts = [node, name, version, secret, csr].every(
        (value): value is string => typeof value === "string" && value.length < 8_192,
      );
      const hasValidAddresses =
        Array.isArray(addresses) &&
        addresses.every((value) => typeof value === "string" && value.length < 300);
      if (
        !hasValidTexts ||
        !hasValidAddresses ||
        !Number.isSafeInteger(level) ||
        !Number.isSafeInteger(journalEnd ?? 0) ||
        !/^[0-9a-z-]{8,64}$/i.test(node as string)
      )
        return { status: 400, body: { code: "bad-input", problem: "this is no request to join" } };
      const request = {
        node,
        name,
        version,
        level,
        addresses,
        csr,
        returns: returns === true,
        ...(typeof journalEnd === "number" ? { journalEnd } : {}),
      } as Applicant & { csr: string };
      return { body: await admit({ ...request, secretHash: hashJoinSecret(secret as string) }) };
    },
    "open",
  );
}
