// Hashes passwords and PINs: slow on purpose, few at once, the same work for a wrong guess as for an unknown user.
import { createHmac, type KeyObject, scrypt, timingSafeEqual } from "node:crypto";
import { createBoundedQueue } from "./bounded-queue.ts";
import type { Clock } from "./clock.ts";
import type { Random } from "./random.ts";

export interface Hasher {
  hash(text: string): Promise<string>;
  verify(text: string, hash: string | undefined): Promise<boolean>;
}

export interface HashCost {
  /** log2 of N. */
  readonly ln: number;
  readonly r: number;
  readonly p: number;
}

/**
 * Cost of scrypt, 177 ms and 32 MiB on the box: a four-digit PIN lasts half an hour against an attacker with store, pepper and the box's
 * speed.
 */
const usualCost: HashCost = { ln: 15, r: 8, p: 3 };
/** A hash read from the store may ask for no more than this. */
const mostCost: HashCost = { ln: 17, r: 16, p: 4 };
const saltBytes = 16;
const hashBytes = 32;

/** Two threads of four: the other two keep writing jobs. 64 MiB at most. */
const mostAtOnce = 2;
/** Limit of waiting hashes, six seconds' worth: later ones are refused at once. */
const mostWaiting = 64;

interface HasherParts {
  readonly pepper: KeyObject;
  readonly random: Random;
  readonly clock: Clock;
  /** Cost of new hashes; a stored one names its own. */
  readonly cost?: HashCost | undefined;
}

export function createHasher({ pepper, random, clock, cost = usualCost }: HasherParts): Hasher {
  // Hash for users without one. No text has it: it is all zeros.
  const nobody = encoded(cost, Buffer.alloc(saltBytes), Buffer.alloc(hashBytes));
  const queue = createBoundedQueue({
    name: "hashing",
    clock,
    mostRunning: mostAtOnce,
    mostWaiting,
    patienceMs: 0,
  });
  const derive = (text: string, salt: Buffer, { ln, r, p }: HashCost): Promise<Buffer> =>
    queue.run(
      () =>
        new Promise((resolve, reject) => {
          const N = 2 ** ln;
          // The same character typed on two systems may arrive composed or not (RFC 8265 §4.2).
          const peppered = createHmac("sha256", pepper).update(text.normalize("NFC")).digest();
          scrypt(peppered, salt, hashBytes, { N, r, p, maxmem: 128 * r * (N + p) * 2 }, (error, key) =>
            error ? reject(error) : resolve(key),
          );
        }),
    );
  return {
    hash: async (text) => {
      const salt = Buffer.from(random.bytes(saltBytes));
      return encoded(cost, salt, await derive(text, salt, cost));
    },
    verify: async (text, hash) => {
      const parsed = decoded(hash ?? nobody) ?? decoded(nobody);
      if (!parsed) return false;
      return timingSafeEqual(await derive(text, parsed.salt, parsed.cost), parsed.hash) && hash !== undefined;
    },
  };
}

/** PHC string format, as other scrypt libraries write it; the pepper makes it ours. */
function encoded({ ln, r, p }: HashCost, salt: Buffer, hash: Buffer): string {
  const text = (bytes: Buffer): string => bytes.toString("base64").replace(/=+$/, "");
  return `$scrypt$ln=${ln},r=${r},p=${p}$${text(salt)}$${text(hash)}`;
}

function decoded(text: string): { cost: HashCost; salt: Buffer; hash: Buffer } | undefined {
  const match = /^\$scrypt\$ln=(\d{1,2}),r=(\d{1,2}),p=(\d)\$([A-Za-z0-9+/]{22})\$([A-Za-z0-9+/]{43})$/.exec(
    text,
  );
  if (!match) return undefined;
  const ln = Number(match[1]);
  const r = Number(match[2]);
  const p = Number(match[3]);
  const bounded = ln >= 1 && r >= 1 && p >= 1 && ln <= mostCost.ln && r <= mostCost.r && p <= mostCost.p;
  return bounded
    ? {
        cost: { ln, r, p },
        salt: Buffer.from(match[4] ?? "", "base64"),
        hash: Buffer.from(match[5] ?? "", "base64"),
      }
    : undefined;
}
