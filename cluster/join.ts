// Makes a node of a box: finds the cluster that the token pins, and no other, shows the secret, and has a key of its own signed.
import { X509Certificate } from "node:crypto";
import { request } from "node:https";
import { connect, type DetailedPeerCertificate } from "node:tls";
import { type PeerCall, type Peers, readJson } from "./peers.ts";
import { fingerprintOf, hostOf, isWhole, makeRequest, type NodeIdentity } from "./pki.ts";
import { hashOf, type Token } from "./token.ts";
import { StoreUnavailable } from "./store.ts";
import { errorMessage } from "./error-message.ts";

/** Facts that a box reports about itself. */
export interface Applicant {
  readonly node: string;
  readonly name: string;
  readonly version: string;
  /** Feature level of its code. */
  readonly level: number;
  /** `host:port` where the others reach it. */
  readonly addresses: readonly string[];
  /** Member before a restore that returns under its old identity. */
  readonly returns?: boolean;
}

export interface Admission<Welcome> {
  readonly identity: NodeIdentity;
  readonly welcome: Welcome;
}

/** Refusal, with its code. */
export interface JoinRefusal {
  readonly refused: string;
  readonly with?: Readonly<Record<string, string | number>>;
}

interface JoinOptions {
  readonly clock: { after(ms: number, act: () => void): () => void };
}

const path = "join";
const withinMs = 10_000;

/** Asks a cluster to admit this box with a token. Throws {@link StoreUnavailable} where no address of the token answers as that cluster. */
export async function join<Welcome>(
  token: Token,
  applicant: Applicant,
  { clock }: JoinOptions,
): Promise<Admission<Welcome> | JoinRefusal> {
  const { key, csr } = await makeRequest();
  let why: unknown;
  for (const address of token.addresses) {
    let ca: string;
    try {
      ca = await pinnedCa(address, token.pin, clock);
    } catch (error) {
      why = error;
      continue;
    }
    // The secret leaves with this request, so no further address is tried: it would not know more.
    const answer = await ask<Welcome>(address, ca, { ...applicant, secret: token.secret, csr }, clock);
    if ("refused" in answer) return answer;
    const identity: NodeIdentity = { node: applicant.node, key, certificate: answer.certificate, ca };
    if (!isWhole(identity)) throw new StoreUnavailable("the certificate that came back is not for this box");
    return { identity, welcome: answer.welcome };
  }
  throw new StoreUnavailable(`no box of the token answers: ${errorMessage(why)}`, { cause: why });
}

/** Authority of the box that answers there, once it is the one that the token pins. Nothing is sent before. */
function pinnedCa(address: string, pin: string, clock: JoinOptions["clock"]): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect({
      host: hostOf(address),
      port: portOf(address),
      rejectUnauthorized: false,
      minVersion: "TLSv1.3",
    });
    const cancel = clock.after(withinMs, () =>
      socket.destroy(new StoreUnavailable(`${address} does not answer`)),
    );
    socket.once("close", cancel);
    socket.once("error", reject);
    socket.once("secureConnect", () => {
      const leaf = socket.getPeerCertificate(true);
      const ca = caIn(leaf, pin);
      socket.destroy();
      if (ca === undefined)
        reject(new StoreUnavailable(`what answers at ${address} is not the cluster of this token`));
      else resolve(ca);
    });
  });
}

function caIn(leaf: DetailedPeerCertificate, pin: string): string | undefined {
  const raw = leaf.issuerCertificate?.raw;
  if (raw === undefined || leaf.raw === undefined) return undefined;
  const ca = new X509Certificate(raw);
  const pem = ca.toString();
  return fingerprintOf(pem) === pin && new X509Certificate(leaf.raw).verify(ca.publicKey) ? pem : undefined;
}

type Answer<Welcome> = { readonly certificate: string; readonly welcome: Welcome } | JoinRefusal;

function ask<Welcome>(
  address: string,
  ca: string,
  body: object,
  clock: JoinOptions["clock"],
): Promise<Answer<Welcome>> {
  return new Promise((resolve, reject) => {
    const sending = request({
      host: hostOf(address),
      port: portOf(address),
      method: "POST",
      path: `/${path}`,
      ca,
      agent: false,
      minVersion: "TLSv1.3",
      headers: { "content-type": "application/json" },
      // Any node of that cluster will do.
      checkServerIdentity: () => undefined,
    });
    const cancel = clock.after(withinMs, () => sending.destroy(new Error(`${address} does not answer`)));
    sending.once("close", cancel);
    sending.once("error", (error) =>
      reject(new StoreUnavailable(`the cluster did not answer: ${error.message}`, { cause: error })),
    );
    sending.once("response", (answer) => {
      readJson<Answer<Welcome> & { problem?: string }>(answer).then((read) => {
        if (answer.statusCode === 200) resolve(read);
        else
          reject(
            new StoreUnavailable(
              `the cluster could not let this box in: ${read.problem ?? answer.statusCode}`,
            ),
          );
      }, reject);
    });
    sending.end(JSON.stringify(body));
  });
}

const portOf = (address: string): number => Number(/:(\d+)$/.exec(address)?.[1] ?? 443);

/** Request of a box that joins, or renews its certificate; the admitting box checks the facts. */
export interface Request extends Applicant {
  readonly secretHash: string;
  readonly csr: string;
}

/**
 * Serves requests to join, which need no certificate.
 * `admit` consumes the token, then answers the certificate and what the new box is to know; or a refusal.
 */
export function serveJoin<Welcome>(
  peers: Pick<Peers, "serve">,
  admit: (request: Request) => Promise<Answer<Welcome>>,
): void {
  peers.serve(
    path,
    async ({ body }: PeerCall) => {
      const asked = await readJson<Partial<Applicant & { secret: string; csr: string }>>(body).catch(
        () => ({}) as Record<string, never>,
      );
      const { node, name, version, level = 1, addresses, secret, csr, returns } = asked;
      const texts = [node, name, version, secret, csr].every(
        (one): one is string => typeof one === "string" && one.length < 8_192,
      );
      const places =
        Array.isArray(addresses) && addresses.every((one) => typeof one === "string" && one.length < 300);
      if (!texts || !places || !Number.isSafeInteger(level) || !/^[0-9a-z-]{8,64}$/i.test(node as string))
        return { status: 400, body: { code: "bad-input", problem: "this is no request to join" } };
      const request = {
        node,
        name,
        version,
        level,
        addresses,
        csr,
        returns: returns === true,
      } as Applicant & { csr: string };
      return { body: await admit({ ...request, secretHash: hashOf(secret as string) }) };
    },
    "open",
  );
}
