// Stores certificates and their keys in the box's secrets directory. Files are written atomically and only
// the box can read them.

import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { z } from "zod";
import type { BoxId } from "#domain/ids.ts";
import { loadFileKey } from "#runtime/crypto/file-key.ts";
import { Fault } from "#runtime/faults.ts";
import { ignoreMissing, replaceFile } from "#runtime/files.ts";
import { readJsonFile, type Stored, storedObject, storedText } from "#runtime/formats/json-file.ts";
import type { AcmeProblem, AcmeSettings } from "./acme.ts";
import { type CertificateBundle, formatCertificateBundle, parseCertificateBundle } from "./bundle.ts";

/**
 * Where a certificate comes from. "own": signed by the box's own authority. "uploaded": imported by an
 * administrator. "acme": ordered from an ACME server.
 */
export const certificateSources = ["own", "uploaded", "acme"] as const;
export type CertificateSource = (typeof certificateSources)[number];

const acmeAccount = z.object({
  settings: storedObject<AcmeSettings>(),
  /** An observer does not have the key of the site's account. */
  accountKey: z.string().exactOptional(),
  /** How many requests for a certificate from the ACME server have failed in a row since the last success. */
  failures: z.number(),
  triedAt: z.number().exactOptional(),
  problem: storedObject<AcmeProblem>().exactOptional(),
  /** When an operator asked for a certificate that has not come yet. */
  wantedAt: z.number().exactOptional(),
  /** The order that is running. The other boxes leave it to that one. */
  running: z.object({ box: storedText<BoxId>(), since: z.number() }).exactOptional(),
  /** The renewal waits until then, because an earlier one would end before the current certificate. */
  postponedUntil: z.number().exactOptional(),
});
export type AcmeAccount = Stored<typeof acmeAccount>;

/**
 * Records where the active certificate comes from. `acme` is set as soon as ACME is configured, but `source`
 * becomes "acme" only once the ordered certificate has arrived.
 */
const certificateChoice = z.object({
  source: z.enum(certificateSources),
  acme: acmeAccount.exactOptional(),
  /** True if this is the site's choice, which the box follows. */
  isShared: z.boolean().exactOptional(),
  /** The box at which the choice was made, and when. Earlier versions did not record that. */
  owner: storedText<BoxId>().exactOptional(),
  chosenAt: z.number().exactOptional(),
});
export type CertificateChoice = Stored<typeof certificateChoice>;

const choiceFile = certificateChoice.extend({ sealedHmac: z.string().exactOptional() });

const remedy = "Put it back from a backup, or delete it: the box then makes a new one";

export interface Choice extends CertificateChoice {
  /** The uploaded or ACME certificates: one, or one with ECDSA and then one with RSA. */
  readonly bundles: readonly CertificateBundle[];
}

/** Writes a choice as text for another box, without the fields in `omitted`. */
export const formatChoice = (choice: Choice, omitted: readonly string[] = []): string =>
  JSON.stringify({ ...choice, bundles: choice.bundles.map(formatCertificateBundle) }, (name, value) =>
    omitted.includes(name) ? undefined : value,
  );

export function parseChoice(text: string): Choice {
  const { bundles, ...chosen }: CertificateChoice & { bundles: string[] } = JSON.parse(text);
  return { ...chosen, bundles: bundles.map(parseCertificateBundle) };
}

/** `names/HOST` and `names-rsa/HOST` are the box's own certificates for that one host. Backups leave those out. */
export type BundleName = "authority" | `${CertificateSource}${"" | "-rsa"}` | `names${"" | "-rsa"}/${string}`;

/**
 * Says whether a file is one of the TLS files included in backups, so that devices still trust the box after
 * a restore on other hardware.
 */
export const isCertificateFile = (name: string): boolean =>
  /^secrets\/tls\/((own|uploaded|acme|authority)(-rsa)?\.pem|chosen\.json)$/.test(name);

/** Reads and writes the files in `secrets/tls` of the data directory. */
export class CertificateFiles {
  readonly #data: string;
  readonly #directory: string;

  constructor(data: string) {
    this.#data = data;
    this.#directory = join(data, "secrets", "tls");
  }

  async open(): Promise<void> {
    await mkdir(this.#directory, { recursive: true, mode: 0o700 });
  }

  /**
   * Reads a stored certificate with its private key and chain. Returns undefined if the file does not exist.
   * Throws a data-damaged Fault if the file is unreadable.
   */
  async bundle(name: BundleName): Promise<CertificateBundle | undefined> {
    const path = this.#path(`${name}.pem`);
    const text = await readFile(path, "utf8").catch(ignoreMissing);
    if (text === undefined) return undefined;
    try {
      return parseCertificateBundle(text);
    } catch (cause) {
      throw new Fault("data-damaged", `${path} is damaged. ${remedy}`, { retry: "never", cause });
    }
  }

  /** Reads the uploaded or ACME certificates. Throws like `bundle`. */
  async externalBundles(source: CertificateSource): Promise<CertificateBundle[]> {
    if (source === "own") return [];
    const [first, second] = [await this.bundle(source), await this.bundle(`${source}-rsa`)];
    return first ? [first, ...(second ? [second] : [])] : [];
  }

  /**
   * Saves the new certificates, then records that they are the active ones, then deletes the old ones. In this
   * order, a crash at any point leaves a usable certificate.
   */
  async saveExternal({ bundles, ...chosen }: Choice): Promise<void> {
    const unused = new Set<BundleName>(["uploaded", "uploaded-rsa", "acme", "acme-rsa"]);
    for (const [index, bundle] of bundles.entries()) {
      const name: BundleName = index === 0 ? chosen.source : `${chosen.source}-rsa`;
      await this.saveBundle(name, bundle);
      unused.delete(name);
    }
    await this.saveChoice(chosen);
    for (const name of unused) await this.deleteBundle(name);
  }

  /** Reads the choice of certificate. */
  async chosen(): Promise<CertificateChoice> {
    const { sealedHmac, ...chosen } = await this.#readChoice();
    const hmac = sealedHmac === undefined ? undefined : (await loadFileKey(this.#data))?.decrypt(sealedHmac);
    if (!chosen.acme || hmac === undefined) return chosen;
    return { ...chosen, acme: { ...chosen.acme, settings: { ...chosen.acme.settings, hmac } } };
  }

  /** Encrypts an ACME server's HMAC key that an older version stored in plain text. */
  async encryptSecrets(): Promise<void> {
    const chosen = await this.#readChoice();
    if (chosen.acme?.settings.hmac !== undefined) await this.saveChoice(chosen);
  }

  async #readChoice(): Promise<Stored<typeof choiceFile>> {
    return (await readJsonFile(this.#path("chosen.json"), choiceFile, remedy)) ?? { source: "own" };
  }

  async saveBundle(name: BundleName, bundle: CertificateBundle): Promise<void> {
    const path = this.#path(`${name}.pem`);
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await replaceFile(path, formatCertificateBundle(bundle));
  }

  async saveChoice(chosen: CertificateChoice): Promise<void> {
    const hmac = chosen.acme?.settings.hmac;
    const sealedHmac = hmac === undefined ? undefined : (await loadFileKey(this.#data))?.encrypt(hmac);
    const omitPlainKey = (name: string, value: unknown): unknown =>
      name === "hmac" && sealedHmac !== undefined ? undefined : value;
    await replaceFile(this.#path("chosen.json"), JSON.stringify({ ...chosen, sealedHmac }, omitPlainKey));
  }

  deleteBundle(name: BundleName): Promise<void> {
    return rm(this.#path(`${name}.pem`), { force: true });
  }

  /** Deletes the certificates for one name each whose name `isUnused`. */
  async deleteSingleNames(isUnused: (name: string) => boolean): Promise<void> {
    for (const folder of ["names", "names-rsa"] as const) {
      const files = await readdir(this.#path(folder)).catch(() => []);
      const names = files.flatMap((file) => (file.endsWith(".pem") ? [file.slice(0, -".pem".length)] : []));
      for (const name of names.filter(isUnused)) await this.deleteBundle(`${folder}/${name}`);
    }
  }

  #path(file: string): string {
    return join(this.#directory, file);
  }
}
