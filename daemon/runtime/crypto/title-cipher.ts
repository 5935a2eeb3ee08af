// Encrypts document titles for the disk, with a key derived from the secret that all boxes of a
// site share.
import { createHmac, createSecretKey, hkdfSync, type KeyObject } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isMissing } from "../files.ts";
import { type Random, systemRandom } from "../random.ts";
import { createTextCipher, type TextCipher } from "./text-encryption.ts";

/** Matches a title field in JSON. String contents cannot match, because their quotes are escaped. */
const plainTitlePattern = /"title":"((?:[^"\\]|\\.)+)"/g;
const openMark = '"title":"';
const encryptedMark = '"sealedTitle":"';
const encryptedTitlePattern = /"sealedTitle":"([\w-]+)"/g;

export class TitleCipher {
  readonly #file: string;
  readonly #random: Random;
  #key: KeyObject | undefined;
  #encryption: TextCipher | undefined;

  /**
   * `data` is the data directory. The secret is read on first use, because a new box creates it only later.
   */
  constructor(data: string, random: Random = systemRandom) {
    this.#file = join(data, "secrets", "pepper.key");
    this.#random = random;
  }

  /** Encrypts a text. Returns undefined if there is no secret, as for a ledger outside a data directory. */
  encrypt(text: string): string | undefined {
    return this.#loadTextCipher()?.encrypt(text);
  }

  /** Decrypts a text. Returns undefined if the secret is missing or different. */
  decrypt(sealed: string): string | undefined {
    return this.#loadTextCipher()?.decrypt(sealed);
  }

  /** Returns a short keyed hash of a title, which only the site's boxes can compute. */
  mark(title: string): string {
    this.#loadTextCipher();
    return this.#key ? createHmac("sha256", this.#key).update(title).digest("base64url").slice(0, 16) : title;
  }

  /** Encrypts every title field in a JSON text. */
  encryptIn(json: string): string {
    if (!json.includes(openMark)) return json;
    return json.replace(plainTitlePattern, (field, title: string) => {
      const sealed = this.encrypt(title);
      return sealed === undefined ? field : `${encryptedMark}${sealed}"`;
    });
  }

  /**
   * Decrypts the document titles in a JSON text, reversing {@link encryptIn} byte for byte. Unencrypted titles
   * are unchanged. A title that cannot be decrypted becomes empty.
   */
  openIn(json: string): string {
    if (!json.includes(encryptedMark)) return json;
    return json.replace(
      encryptedTitlePattern,
      (_, sealed: string) => `${openMark}${this.decrypt(sealed) ?? ""}"`,
    );
  }

  #loadTextCipher(): TextCipher | undefined {
    if (this.#encryption) return this.#encryption;
    try {
      const key = hkdfSync("sha256", readFileSync(this.#file), "", "quoin titles", 32);
      this.#key = createSecretKey(Buffer.from(key));
      this.#encryption = createTextCipher(this.#key, this.#random);
      return this.#encryption;
    } catch (error) {
      if (isMissing(error)) return undefined;
      throw error;
    }
  }
}
