// Files of certificates and their keys: below the box's secrets, each whole or not there, readable by the box alone.
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { Fault } from "../../../runtime/faults.ts";
import { replaceFile } from "../../../runtime/files.ts";
import type { AcmeProblem, AcmeSettings } from "./acme.ts";
import { type Bundle, bundleOf, fileOf } from "./bundle.ts";

/** own: signed by the box. uploaded: imported. acme: ordered at a server. */
export const sources = ["own", "uploaded", "acme"] as const;
export type Source = (typeof sources)[number];

export interface AcmeAccount {
  readonly settings: AcmeSettings;
  readonly accountKey: string;
  /** Since the last success, in a row. */
  readonly failures: number;
  readonly triedAt?: number;
  readonly problem?: AcmeProblem;
}

/** Chosen source of the certificate. `acme` is set as soon as it is chosen, `source` changes once the certificate is here. */
export interface CertificateChoice {
  readonly source: Source;
  readonly acme?: AcmeAccount;
}

export type BundleName = Source | "authority";

/** Says whether a backup includes the file: devices go on trusting the box, also on another machine. */
export const isKept = (name: string): boolean =>
  /^secrets\/tls\/((own|uploaded|acme|authority)\.pem|chosen\.json)$/.test(name);

/** Reads and writes the files in `secrets/tls` of the data directory. */
export class CertificateFiles {
  readonly #directory: string;

  constructor(data: string) {
    this.#directory = join(data, "secrets", "tls");
  }

  async open(): Promise<void> {
    await mkdir(this.#directory, { recursive: true, mode: 0o700 });
  }

  /** undefined: there is none. Throws Fault data-damaged where it cannot be read. */
  async bundle(name: BundleName): Promise<Bundle | undefined> {
    const text = await this.#read(`${name}.pem`);
    if (text === undefined) return undefined;
    try {
      return bundleOf(text);
    } catch (cause) {
      throw this.#damaged(`${name}.pem`, cause);
    }
  }

  async chosen(): Promise<CertificateChoice> {
    const text = await this.#read("chosen.json");
    try {
      return text === undefined ? { source: "own" } : (JSON.parse(text) as CertificateChoice);
    } catch (cause) {
      throw this.#damaged("chosen.json", cause);
    }
  }

  saveBundle(name: BundleName, bundle: Bundle): Promise<void> {
    return replaceFile(this.#path(`${name}.pem`), fileOf(bundle));
  }

  saveChoice(chosen: CertificateChoice): Promise<void> {
    return replaceFile(this.#path("chosen.json"), JSON.stringify(chosen));
  }

  deleteBundle(name: BundleName): Promise<void> {
    return rm(this.#path(`${name}.pem`), { force: true });
  }

  #path(file: string): string {
    return join(this.#directory, file);
  }

  #read(file: string): Promise<string | undefined> {
    return readFile(this.#path(file), "utf8").catch((error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT") return undefined;
      throw error;
    });
  }

  #damaged(file: string, cause: unknown): Fault {
    const sentence = `${this.#path(file)} is damaged. Put it back from a backup, or delete it: the box then makes a new one`;
    return new Fault("data-damaged", sentence, { retry: "never", cause });
  }
}
