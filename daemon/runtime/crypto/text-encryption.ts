// Encrypts texts for the disk with AES-256-GCM, as base64url of nonce, ciphertext and tag.
import { createCipheriv, createDecipheriv, type KeyObject } from "node:crypto";
import type { Random } from "../random.ts";

const nonceBytes = 12;
const tagBytes = 16;

export interface TextCipher {
  encrypt(text: string): string;
  /** Decrypts a text. Returns undefined if it was encrypted under another key or is damaged. */
  decrypt(sealed: string): string | undefined;
}

/** Encrypts and decrypts texts under one key, with a random nonce for each. */
export const createTextCipher = (key: KeyObject, random: Random): TextCipher => ({
  encrypt(text) {
    const nonce = random.bytes(nonceBytes);
    const cipher = createCipheriv("aes-256-gcm", key, nonce);
    const sealed = [nonce, cipher.update(text), cipher.final(), cipher.getAuthTag()];
    return Buffer.concat(sealed).toString("base64url");
  },
  decrypt(sealed) {
    const bytes = Buffer.from(sealed, "base64url");
    if (bytes.length < nonceBytes + tagBytes) return undefined;
    const decipher = createDecipheriv("aes-256-gcm", key, bytes.subarray(0, nonceBytes), {
      authTagLength: tagBytes,
    });
    const text = decipher.setAuthTag(bytes.subarray(-tagBytes)).update(bytes.subarray(nonceBytes, -tagBytes));
    try {
      return Buffer.concat([text, decipher.final()]).toString();
    } catch {
      return undefined;
    }
  },
});
