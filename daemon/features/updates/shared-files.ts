// The files of a rollout that this box holds. It fetches them from other boxes, and serves them in turn.
import { createReadStream, existsSync } from "node:fs";
import { readdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import type { BoxId } from "#domain/ids.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { ignoreMissing, makeDirectory, syncDirectory } from "#runtime/files.ts";
import type { BundleHeader } from "#update-format/bundle.ts";
import { type FileProblem, refuseFile, saveUpdateFile } from "./update-files.ts";
import type { Installer } from "./updates.ts";
import type { UpdatePeers } from "./voter-check.ts";

const route = "update-file";
/** Further boxes ask one that has the file by then, so no box's network link carries all copies. */
const maxTransfers = 2;

export class SharedFiles {
  readonly #folder: string;
  readonly #peers: UpdatePeers;
  readonly #check: Installer["check"];
  #transfers = 0;
  #isReceiving = false;

  constructor(folder: string, peers: UpdatePeers, check: Installer["check"]) {
    this.#folder = folder;
    this.#peers = peers;
    this.#check = check;
    peers.serve(route, async ({ query, signal }) => {
      const sha256 = query.get("sha256") ?? "";
      if (!this.has(sha256)) return { status: 404, body: { code: "no-file" } };
      if (this.#transfers >= maxTransfers) return { status: 429, body: { code: "busy" } };
      const body = createReadStream(this.pathOf(sha256), { signal });
      this.#transfers++;
      body.once("close", () => this.#transfers--);
      return { body };
    });
  }

  pathOf(sha256: string): string {
    return join(this.#folder, sha256);
  }

  has(sha256: string): boolean {
    return /^[0-9a-f]{64}$/.test(sha256) && existsSync(this.pathOf(sha256));
  }

  /** Keeps an uploaded file, and calls `announce` once it is durable. */
  async receive<T>(
    document: AsyncIterable<Uint8Array>,
    announce: (header: BundleHeader) => Promise<T>,
  ): Promise<T | Refusal> {
    if (this.#isReceiving) return refuse("update-under-way");
    this.#isReceiving = true;
    try {
      const header = await this.#keep("upload.part", document);
      return typeof header === "string" ? refuseFile(header) : await announce(header);
    } finally {
      this.#isReceiving = false;
    }
  }

  /** Copies a file from another box, and checks it. */
  async fetch(
    sha256: string,
    from: BoxId,
    signal: AbortSignal,
  ): Promise<BundleHeader | FileProblem | "busy" | "away"> {
    let body: AsyncIterable<Uint8Array>;
    try {
      ({ body } = await this.#peers.call(from, route, { query: { sha256 }, signal }));
    } catch (error) {
      return (error as { readonly code?: unknown }).code === "busy" ? "busy" : "away";
    }
    return this.#keep("copy.part", body);
  }

  /** Deletes all other files, and what a crash has left. */
  async keepOnly(hashes: readonly string[]): Promise<void> {
    if (this.#isReceiving) return;
    for (const name of (await readdir(this.#folder).catch(ignoreMissing)) ?? [])
      if (!hashes.includes(name) && !this.#isReceiving) await rm(this.pathOf(name), { force: true });
  }

  async #keep(name: string, document: AsyncIterable<Uint8Array>): Promise<BundleHeader | FileProblem> {
    await makeDirectory(this.#folder);
    const part = join(this.#folder, name);
    try {
      const header = (await saveUpdateFile(part, document)) ?? (await this.#check(part));
      if (typeof header === "string") return header;
      await rename(part, this.pathOf(header.sha256));
      await syncDirectory(this.#folder);
      return header;
    } finally {
      await rm(part, { force: true });
    }
  }
}
