// Draws and checks the first password and the link of a slip. Both are random and long, so a keyed hash protects
// them, and thousands take no time.

import type { Accounting } from "#accounting.ts";
import { actorOfUser } from "#domain/access/actor.ts";
import type { UserId } from "#domain/ids.ts";
import { firstPasswordPrefix } from "#domain/people/slip.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { isSameSecret } from "#runtime/crypto/same-secret.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { Random } from "#runtime/random.ts";

type Keys = Pick<Secrets, "mac">;

/** Lower-case letters and digits, without those that are mistaken for each other on paper. */
const alphabet = "abcdefghjkmnpqrstuvwxyz23456789";
/** 59 bits. */
const passwordLetters = 12;
const linkBytes = 16;

export interface SlipSecrets {
  /** Three groups of four characters. */
  readonly password: string;
  /** The part of the link behind its `#`. */
  readonly link: string;
  readonly hashes: { readonly password: string; readonly link: string };
}

/** Case, spaces and dashes of a first password do not count. */
const hashFirstPassword = (keys: Keys, user: UserId, typed: string): string =>
  keys.mac(`first password ${user} ${typed.toLowerCase().replaceAll(/[\s\p{Pd}]/gu, "")}`);

const hashLink = (keys: Keys, link: string): string => keys.mac(`slip link ${link}`);

export function drawSlipSecrets(keys: Keys, random: Random, user: UserId): SlipSecrets {
  const unbiasedBelow = 256 - (256 % alphabet.length);
  let letters = "";
  while (letters.length < passwordLetters)
    for (const byte of random.bytes(passwordLetters))
      if (byte < unbiasedBelow) letters += alphabet[byte % alphabet.length];
  const password = letters.slice(0, passwordLetters).replaceAll(/(.{4})(?=.)/g, "$1-");
  // Hexadecimal, because mail programs leave a final dash or underscore out of a link.
  const link = `${user}.${Buffer.from(random.bytes(linkBytes)).toString("hex")}`;
  return {
    password,
    link,
    hashes: { password: hashFirstPassword(keys, user, password), link: hashLink(keys, link) },
  };
}

export const isFirstPassword = (keys: Keys, user: User, typed: string): boolean =>
  isSameSecret(`${firstPasswordPrefix}${hashFirstPassword(keys, user.id, typed)}`, user.password ?? "");

/** Returns the user whom a link claims to be for. */
export const userOfLink = (link: string): UserId =>
  link.slice(0, Math.max(0, link.lastIndexOf("."))) as UserId;

/** Whether `link` is that of a user's slip, or their reset link, and has not ended. */
export const isValidLinkOf = (keys: Keys, { slip, resetLink }: User, link: string, now: number): boolean =>
  [slip, resetLink].some(
    (each) => each && isSameSecret(hashLink(keys, link), each.link ?? "") && now < each.endsAt,
  );

/** Spends the link by which `user` was just found. Refused if another browser was faster. */
export async function spendSlipLink(
  { accounting, secrets }: { readonly accounting: Pick<Accounting, "execute">; readonly secrets: Keys },
  { id, login }: User,
  link: string,
): Promise<Refusal | undefined> {
  const by = actorOfUser("user", { id, login });
  const spent = await accounting.execute({
    name: "spend-slip-link",
    by,
    user: id,
    link: hashLink(secrets, link),
  });
  return isRefusal(spent) ? spent : undefined;
}
