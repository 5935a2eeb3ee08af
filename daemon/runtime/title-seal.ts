// Seals the titles of documents for the disk, under a key made of the secret that all boxes of a site have.
import { createHmac, createSecretKey, hkdfSync, type KeyObject } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Random, systemRandom } from "./random.ts";
import { type Sealing, sealingUnder } from "./sealing.ts";

/** A title in JSON. Quotation marks within texts are escaped there, so that no text can look like this field. */
const openTitles = /"title":"((?:[^"\\]|\\.)+)"/g;
const openMark = '"title":"';
const sealedMark = '"sealedTitle":"';
const sealedTitles = /"sealedTitle":"([\w-]+)"/g;

export class TitleSeal {
  readonly #file: string;
  readonly #random: Random;
  #key: KeyObject | undefined;
  #sealing: Sealing | undefined;

  /** `data`: the data directory. Its secret is read when the first title comes: a new box makes it after this. */
  constructor(data: string, random: Random = systemRandom) {
    this.#file = join(data, "secrets", "pepper.key");
    this.#random = random;
  }

  /** undefined: there is no secret, as beside a ledger outside of a data directory. */
  seal(text: string): string | undefined {
    return this.#opened()?.seal(text);
  }

  /** undefined: the secret is gone, or another one. */
  unseal(sealed: string): string | undefined {
    return this.#opened()?.unseal(sealed);
  }

  /** Short text that identifies this title, and that only the boxes of the site can make. */
  mark(title: string): string {
    this.#opened();
    return this.#key ? createHmac("sha256", this.#key).update(title).digest("base64url").slice(0, 16) : title;
  }

  /** JSON with each title sealed. */
  sealIn(json: string): string {
    if (!json.includes(openMark)) return json;
    return json.replace(openTitles, (field, title: string) => {
      const sealed = this.seal(title);
      return sealed === undefined ? field : `${sealedMark}${sealed}"`;
    });
  }

  /** The JSON from before {@link sealIn}, to the byte. Titles that were never sealed stay as they are; one that cannot be opened is empty. */
  openIn(json: string): string {
    if (!json.includes(sealedMark)) return json;
    return json.replace(sealedTitles, (_, sealed: string) => `${openMark}${this.unseal(sealed) ?? ""}"`);
  }

  #opened(): Sealing | undefined {
    if (this.#sealing) return this.#sealing;
    try {
      const key = hkdfSync("sha256", readFileSync(this.#file), "", "quoin titles", 32);
      this.#key = createSecretKey(Buffer.from(key));
      this.#sealing = sealingUnder(this.#key, this.#random);
      return this.#sealing;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
  }
}
