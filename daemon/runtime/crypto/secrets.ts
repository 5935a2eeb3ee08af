// The box's secret keys, generated at first start. Card numbers and codes are short enough to brute-force
// from a plain hash, so the store holds only their HMACs under these keys. PIN and password hashes include a
// secret (a pepper) that is also kept here. A copy of the store alone therefore reveals no card number, code,
// PIN or password.
import { createHash, createHmac, createSecretKey, type KeyObject } from "node:crypto";
import { chmod, mkdir, open, readdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import type { Clock } from "../clock.ts";
import { Fault } from "../faults.ts";
import { ignoreMissing } from "../files.ts";
import type { Random } from "../random.ts";
import { createHasher, type HashCost } from "./password-hashing.ts";
import { createTextCipher } from "./text-encryption.ts";

export interface Secrets {
  /** 32 bytes: wraps the keys of spooled documents. */
  readonly boxKey: Uint8Array;
  /**
   * True if the spool key was generated at this start, so any earlier spooled documents are unreadable.
   * Backups never include that key.
   */
  readonly made: boolean;
  /**
   * Fingerprints of the keys that protect cards, codes, PINs and passwords, by file path relative to the data
   * directory.
   */
  readonly fingerprints: Readonly<Record<string, string>>;
  /**
   * Returns the value under which a card is stored and looked up: `<keyversion>.<hmac>` of the card's
   * normalised number, computed with the newest secret key.
   */
  cardIndex(number: string): string;
  /**
   * Returns every value under which a card may be stored: one for each secret key still in use, newest first.
   */
  cardIndexes(number: string): readonly string[];
  codeIndex(code: string): string;
  codeIndexes(code: string): readonly string[];
  /**
   * Hashes a password or PIN. Takes a fifth of a second; two at a time. Throws Fault overloaded when too many
   * wait.
   */
  hashSecret(text: string): Promise<string>;
  /** Verifies a password or PIN. It takes the same time even if `hash` is undefined. */
  verifySecret(text: string, hash: string | undefined): Promise<boolean>;
  /** Token for a personal queue URI: 256 bits. */
  newToken(): string;
  tokenHash(token: string): string;
  /**
   * Encrypts a text that must be readable again, such as a printer's password. Any box of the site can
   * decrypt it; a copy of the store alone cannot.
   */
  encrypt(text: string): string;
  /** Decrypts a text. Returns undefined if it is damaged or was encrypted at another site. */
  decrypt(sealed: string): string | undefined;
  /** Computes an HMAC with a key that only this site's boxes have. */
  mac(text: string): string;
  /**
   * Hashes a text into one of 256 buckets, so that attempts on unknown logins can be counted without storing
   * the logins.
   */
  bucket(text: string): string;
}

/** The key files that the store's user records depend on. */
const sharedKeyPatterns: readonly RegExp[] = [
  /^card-index-\d{1,4}\.key$/,
  /^code-index-\d{1,4}\.key$/,
  /^pepper\.key$/,
];

/** Says whether a key file must be given to a box that joins the cluster. */
export const isSharedKeyFile = (name: string): boolean => sharedKeyPatterns.some((key) => key.test(name));

/** Fingerprints the shared key files. The keys are random, so a hash reveals nothing about them. */
async function fingerprintKeys(directory: string): Promise<Record<string, string>> {
  const names = (await readdir(directory)).filter(isSharedKeyFile).sort();
  const fingerprintFile = async (name: string): Promise<[string, string]> => {
    const hash = createHash("sha256")
      .update("fingerprint")
      .update(await readFile(join(directory, name)));
    return [`secrets/${name}`, hash.digest("base64url").slice(0, 16)];
  };
  return Object.fromEntries(await Promise.all(names.map(fingerprintFile)));
}

const keyBytes = 32;
/** A 256-bit token cannot be brute-forced, so it needs no slow hash. */
const tokenBytes = 32;

export interface SecretsParts {
  readonly directory: string;
  readonly random: Random;
  readonly clock: Clock;
  /** True if the store already has users, so the keys for their cards, codes and PINs must exist. */
  readonly inUse?: boolean;
  readonly hashCost?: HashCost | undefined;
}

/**
 * Loads or generates the box's secret keys. Throws Fault data-damaged if a key file is truncated, or is
 * missing on a box that is already in use. Generating a new key in that case would silently invalidate every
 * card and PIN.
 */
export async function openSecrets({
  directory,
  random,
  clock,
  inUse = false,
  hashCost,
}: SecretsParts): Promise<Secrets> {
  await mkdir(directory, { recursive: true, mode: 0o700 });
  await chmod(directory, 0o700);
  const names = await readdir(directory);
  const lost = sharedKeyPatterns.filter((key) => !names.some((name) => key.test(name)));
  if (inUse && lost.length > 0) {
    const sentence = `Keys of this box are missing in ${directory}, and the store holds people whose cards, codes and PINs mean nothing without them`;
    throw new Fault(
      "data-damaged",
      `${sentence}. Put the directory back as it was, or restore a backup with: quoin restore FILE`,
      {
        retry: "never",
      },
    );
  }
  const made = !names.includes("box.key");
  const load = (name: string): Promise<Buffer> => loadOrCreateKey(directory, name, random);
  const boxKey = await load("box.key");
  const cards = await loadVersions(directory, "card", random);
  const codes = await loadVersions(directory, "code", random);
  const pepper = createSecretKey(await load("pepper.key"));
  const hasher = createHasher({ pepper, random, clock, cost: hashCost });
  return {
    boxKey,
    made,
    fingerprints: await fingerprintKeys(directory),
    cardIndex: (number) => indexUnderNewest(cards, normalizeCardNumber(number)),
    cardIndexes: (number) => cards.map((key) => indexUnder(key, normalizeCardNumber(number))),
    codeIndex: (code) => indexUnderNewest(codes, code.trim()),
    codeIndexes: (code) => codes.map((key) => indexUnder(key, code.trim())),
    hashSecret: hasher.hash,
    verifySecret: hasher.verify,
    newToken: () => Buffer.from(random.bytes(tokenBytes)).toString("base64url"),
    tokenHash,
    // The key that encrypts stored texts is derived from the pepper, a secret that all boxes of an
    // installation share.
    ...createTextCipher(createSecretKey(createHmac("sha256", pepper).update("seal").digest()), random),
    mac: (text) => createHmac("sha256", pepper).update(`mac ${text}`).digest("base64url"),
    bucket: (text) => createHmac("sha256", pepper).update(`bucket ${text}`).digest("hex").slice(0, 2),
  };
}

/** Hashes a token for storage, so that the stored value cannot be used as the token. */
export const tokenHash = (token: string): string => createHash("sha256").update(token).digest("base64url");

/** Normalises a card number, which readers may write as 04:a1:b2, 04-A1-B2 or 04A1B2. */
const normalizeCardNumber = (number: string): string => number.replace(/[\s:.-]/g, "").toUpperCase();

interface VersionedKey {
  readonly version: number;
  readonly key: KeyObject;
}

const indexUnder = ({ version, key }: VersionedKey, text: string): string =>
  `${version}.${createHmac("sha256", key).update(text).digest("base64url")}`;

const indexUnderNewest = (keys: readonly VersionedKey[], text: string): string =>
  keys
    .slice(0, 1)
    .map((key) => indexUnder(key, text))
    .join();

/** Loads all `<use>-index-<version>.key` files, newest first. Creates version 1 if there is none. */
async function loadVersions(
  directory: string,
  use: "card" | "code",
  random: Random,
): Promise<VersionedKey[]> {
  const pattern = new RegExp(`^${use}-index-(\\d{1,4})\\.key$`);
  const found = (await readdir(directory)).flatMap((name) => pattern.exec(name)?.[1] ?? []).map(Number);
  const versions = (found.length === 0 ? [1] : found).sort((a, b) => b - a);
  return Promise.all(
    versions.map(async (version) => ({
      version,
      key: createSecretKey(await loadOrCreateKey(directory, `${use}-index-${version}.key`, random)),
    })),
  );
}

async function loadOrCreateKey(directory: string, name: string, random: Random): Promise<Buffer> {
  const path = join(directory, name);
  const found = await readFile(path).catch(ignoreMissing);
  if (found === undefined) return createKey(directory, path, random);
  if (found.length !== keyBytes)
    throw new Fault("data-damaged", `${path} has ${found.length} bytes instead of ${keyBytes}`, {
      retry: "never",
    });
  await chmod(path, 0o600);
  return found;
}

/** Generates a key and writes it atomically and durably before it is used. */
async function createKey(directory: string, path: string, random: Random): Promise<Buffer> {
  const key = Buffer.from(random.bytes(keyBytes));
  const file = await open(`${path}.new`, "w", 0o600);
  try {
    await file.writeFile(key);
    await file.sync();
  } finally {
    await file.close();
  }
  await rename(`${path}.new`, path);
  const entries = await open(directory, "r");
  try {
    await entries.sync();
  } finally {
    await entries.close();
  }
  return key;
}
