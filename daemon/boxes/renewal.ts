// Renews a box's certificate, long before the old one ends. The old one stays valid until the box confirms the new one: answers are lost,
// and a box must not be shut out by a certificate that it never got.
import {
  fingerprintOf,
  isWhole,
  makeRequest,
  type NodeIdentity,
  serialOf,
  sign,
  type SigningTools,
  StoreUnavailable,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { Accounting } from "../accounting.ts";
import type { BoxId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import { isRefusal } from "../domain/refusal.ts";
import { offlinePolicy } from "../offline/index.ts";
import type { Log } from "../runtime/log.ts";
import { ownLevel } from "../state/levels.ts";
import type { ClusterAccess } from "./engine.ts";
import { readCa, writeIdentity } from "./identity-files.ts";

export interface RenewalParts {
  readonly data: string;
  readonly box: BoxId;
  readonly version: string;
  readonly config: Pick<Config, "box" | "cutOff" | "receipts">;
  /** Fingerprints, by file. */
  readonly keys: Readonly<Record<string, string>>;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly tools: SigningTools;
  readonly log: Log;
}

type CertificateFacts = Pick<ClusterAccess, "place" | "identity" | "address">;

/** Reports the box's facts. Throws {@link StoreUnavailable} where no voter takes them. Unchanged facts are not written. */
export async function report(
  { box, config, version, keys, accounting }: RenewalParts,
  { place, address, identity }: CertificateFacts,
): Promise<void> {
  const by: Actor = { kind: "box", name: box };
  const { certificate } = identity();
  const fingerprint = fingerprintOf(certificate);
  // Only the founding box has a certificate that was not recorded.
  const isFirst = accounting.query({ name: "box", id: box })?.fingerprint === undefined;
  const said = await accounting.execute({
    name: "report-box",
    by,
    box,
    boxName: config.box.name,
    addresses: [address],
    version,
    level: ownLevel,
    keys,
    overdraft: offlinePolicy(config.cutOff).overdraftAll,
    issuer: config.receipts.issuer ?? "",
    role: place.role,
    shows: fingerprint,
    ...(isFirst ? { renewed: { fingerprint, serial: serialOf(certificate) } } : {}),
  });
  if (isRefusal(said))
    throw new StoreUnavailable(`its cluster does not take this box as it is: ${said.refused}`);
}

/** Renews the certificate. Throws {@link StoreUnavailable} where none signs; the old one is shown until then. */
export async function renew(
  parts: RenewalParts,
  clustered: Pick<ClusterAccess, "place" | "peers" | "voters" | "identity" | "shows">,
): Promise<void> {
  const { data, log } = parts;
  const { key, csr } = await makeRequest();
  const here = await signedHere(parts, clustered.place.role === "voter", csr);
  const certificate = here ?? (await signedByAnother(parts, clustered, csr));
  const renewed: NodeIdentity = { ...clustered.identity(), key, certificate };
  if (!isWhole(renewed)) throw new StoreUnavailable("the certificate that came back is not for this box");
  await writeIdentity(data, renewed);
  clustered.shows(renewed);
  log.info("the certificate of this box was renewed");
}

/** Signs its own certificate: a voter has the authority, and a single one has no other to ask. */
async function signedHere(
  { data, box, accounting, tools }: RenewalParts,
  voter: boolean,
  csr: string,
): Promise<string | undefined> {
  const ca = voter ? await readCa(data) : undefined;
  if (!ca) return undefined;
  const { addresses = [] } = accounting.query({ name: "box", id: box }) ?? {};
  const certificate = await sign(ca, csr, { node: box, addresses, voter }, tools);
  const renewed = { fingerprint: fingerprintOf(certificate), serial: serialOf(certificate) };
  const said = await accounting.execute({ name: "report-box", by: { kind: "box", name: box }, box, renewed });
  if (isRefusal(said)) throw new StoreUnavailable(`this box is not known to its cluster: ${said.refused}`);
  return certificate;
}

async function signedByAnother(
  { box, log }: RenewalParts,
  { peers, voters }: Pick<ClusterAccess, "peers" | "voters">,
  csr: string,
): Promise<string> {
  for (const voter of voters().filter((name) => name !== box)) {
    try {
      return (await (await peers.call(voter, "renew", { body: { csr } })).json<{ certificate: string }>())
        .certificate;
    } catch (error) {
      log.warn("a voter did not renew the certificate", { voter, error });
    }
  }
  throw new StoreUnavailable("no box that votes renewed the certificate of this one");
}
