// Stands in for an appliance's image and its root-owned updater: the same files, in a folder of the test's.
import { createHash, generateKeyPairSync, type KeyObject } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type UpdateState, updateRequestFile } from "#features/updates/updater-requests.ts";
import { replaceFile } from "#runtime/files.ts";
import { type BundleHeader, openBundle, type Release, signUpdateHeader } from "#update-format/bundle.ts";

const maker = generateKeyPairSync("ed25519");
export const firstRelease: Release = { version: "0.2.0", built: 1_800_000_000 };

export function createBundle(
  header: Partial<BundleHeader> = {},
  key: KeyObject = maker.privateKey,
  system: Buffer = Buffer.from(`a whole system ${JSON.stringify(header)}`),
): Buffer {
  const sha256 = createHash("sha256").update(system).digest("hex");
  const about = { ...firstRelease, architecture: "x64", bytes: system.length, sha256, ...header };
  return Buffer.concat([signUpdateHeader(about, key), system]);
}

export class FakeAppliance {
  readonly directory: string;
  readonly system: string;
  readonly stateFile: string;
  #tried = firstRelease;
  #statuses = 0;

  private constructor(folder: string) {
    this.directory = join(folder, "orders");
    this.system = join(folder, "system");
    this.stateFile = join(folder, "update.json");
  }

  static async create(folder: string, trusted: KeyObject = maker.publicKey): Promise<FakeAppliance> {
    const appliance = new FakeAppliance(folder);
    const keys = join(appliance.system, "update-keys");
    await mkdir(keys, { recursive: true });
    await mkdir(appliance.directory);
    await writeFile(join(keys, "one.pem"), trusted.export({ type: "spki", format: "pem" }));
    await appliance.#run(firstRelease);
    return appliance;
  }

  get isAsked(): boolean {
    return existsSync(join(this.directory, updateRequestFile));
  }

  /** Carries out the daemon's request, up to the new system's start on trial. */
  async beginTrial(): Promise<void> {
    const request = join(this.directory, updateRequestFile);
    const { file } = JSON.parse(await readFile(request, "utf8"));
    const opened = openBundle(await readFile(file), [maker.publicKey]);
    if (typeof opened === "string") throw new Error(`the updater was given a bad file: ${opened}`);
    this.#tried = { version: opened.header.version, built: opened.header.built };
    await this.#writeStatus("trying");
    await rm(file);
    await rm(request);
    await this.#run(this.#tried);
  }

  async endTrial(state: "installed" | "went-back"): Promise<void> {
    if (state === "went-back") await this.#run(firstRelease);
    await this.#writeStatus(state);
  }

  #run(release: Release): Promise<void> {
    return replaceFile(join(this.system, "release.json"), JSON.stringify(release));
  }

  #writeStatus(state: UpdateState["state"]): Promise<void> {
    const lacks = state === "went-back" ? [{ is: "documents" }] : [];
    return replaceFile(
      this.stateFile,
      JSON.stringify({ state, at: ++this.#statuses, ...this.#tried, lacks }),
    );
  }
}
