// Hashes passwords and PINs with scrypt, a few at a time. Verifying takes equally long for a wrong password
// and an unknown user.
import { createHmac, type KeyObject, scrypt, timingSafeEqual } from "node:crypto";
import { createBoundedQueue } from "../bounded-queue.ts";
import type { Clock } from "../clock.ts";
import type { Random } from "../random.ts";

export interface Hasher {
  hash(text: string): Promise<string>;
  verify(text: string, hash: string | undefined): Promise<boolean>;
}

export interface HashCost {
  /** The base-2 logarithm of scrypt's cost parameter N. */
  readonly ln: number;
  readonly r: number;
  readonly p: number;
}

/**
 * The scrypt cost: one hash takes 177 ms and 32 MiB on the box. At that speed, an attacker needs half an hour
 * to guess a four-digit PIN, even with both the stored hash and the pepper (the secret key mixed into every
 * hash).
 */
const defaultCost: HashCost = { ln: 15, r: 8, p: 3 };
/** The highest cost accepted in a stored hash. */
const maxCost: HashCost = { ln: 17, r: 16, p: 4 };
const saltBytes = 16;
const hashBytes = 32;

/** Use two of Node's four pool threads (64 MiB at most), leaving two for writing jobs to disk. */
const maxConcurrentHashes = 2;
/** The queue's size limit, about six seconds of work. Further requests are refused immediately. */
const maxQueuedHashes = 64;

interface HasherParts {
  readonly pepper: KeyObject;
  readonly random: Random;
  readonly clock: Clock;
  /** The cost of new hashes. Stored hashes carry their own. */
  readonly cost?: HashCost | undefined;
}

export function createHasher({ pepper, random, clock, cost = defaultCost }: HasherParts): Hasher {
  // A dummy hash, checked for users who have none. It is all zeros, so no password matches it.
  const dummyHash = formatHash(cost, Buffer.alloc(saltBytes), Buffer.alloc(hashBytes));
  const limits = {
    name: "hashing",
    clock,
    maxRunning: maxConcurrentHashes,
    maxWaiting: maxQueuedHashes,
    maxPauseMs: 0,
  };
  const queue = createBoundedQueue(limits);
  // New hashes wait here first, so that a user who sets PIN after PIN cannot fill the queue that sign-ins need.
  const newHashes = createBoundedQueue(limits);
  const derive = (text: string, salt: Buffer, { ln, r, p }: HashCost): Promise<Buffer> =>
    queue.run(
      () =>
        new Promise((resolve, reject) => {
          const N = 2 ** ln;
          // Normalise first, because systems differ in how they encode accented letters (RFC 8265 §4.2).
          const peppered = createHmac("sha256", pepper).update(text.normalize("NFC")).digest();
          scrypt(peppered, salt, hashBytes, { N, r, p, maxmem: 128 * r * (N + p) * 2 }, (error, key) =>
            error ? reject(error) : resolve(key),
          );
        }),
    );
  return {
    hash: async (text) => {
      const salt = Buffer.from(random.bytes(saltBytes));
      return formatHash(cost, salt, await newHashes.run(() => derive(text, salt, cost)));
    },
    verify: async (text, hash) => {
      const parsed = parseHash(hash ?? dummyHash) ?? parseHash(dummyHash);
      if (!parsed) return false;
      return timingSafeEqual(await derive(text, parsed.salt, parsed.cost), parsed.hash) && hash !== undefined;
    },
  };
}

/**
 * Formats a hash as a PHC string like other scrypt libraries do, although it cannot be verified without our
 * pepper.
 */
function formatHash({ ln, r, p }: HashCost, salt: Buffer, hash: Buffer): string {
  const text = (bytes: Buffer): string => bytes.toString("base64").replace(/=+$/, "");
  return `$scrypt$ln=${ln},r=${r},p=${p}$${text(salt)}$${text(hash)}`;
}

function parseHash(text: string): { cost: HashCost; salt: Buffer; hash: Buffer } | undefined {
  const match = /^\$scrypt\$ln=(\d{1,2}),r=(\d{1,2}),p=(\d)\$([A-Za-z0-9+/]{22})\$([A-Za-z0-9+/]{43})$/.exec(
    text,
  );
  if (!match) return undefined;
  const ln = Number(match[1]);
  const r = Number(match[2]);
  const p = Number(match[3]);
  const isWithinLimits = ln >= 1 && r >= 1 && p >= 1 && ln <= maxCost.ln && r <= maxCost.r && p <= maxCost.p;
  return isWithinLimits
    ? {
        cost: { ln, r, p },
        salt: Buffer.from(match[4] ?? "", "base64"),
        hash: Buffer.from(match[5] ?? "", "base64"),
      }
    : undefined;
}
