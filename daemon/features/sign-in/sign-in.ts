// Signs users in: by password, card, code or PIN. A refusal never says which part was wrong, and tries are limited.
import type { Accounting } from "../../accounting.ts";
import type { BoxId } from "../../domain/ids.ts";
import { loginOf } from "../../domain/login.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import {
  codeDigits,
  isPresent,
  triesPerAccount,
  triesPerBox,
  triesPerReader,
  type User,
} from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { DirectoryPasswords } from "./directory-passwords.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { type Subject, SignInAttempts } from "../../sign-in-attempts.ts";

export interface SignIn {
  /**
   * `place`: a terminal's name, or the address it came from. Closed users are unknown; account-closed is told only after a proof, to a user
   * who was closed during the check.
   */
  byPassword(login: string, password: string, place: string): Promise<User | Refusal>;
  /** Signs in at a screen beside a printer, where a PIN is what many people know. Locked as a card's PIN is. */
  byPasswordOrPin(login: string, secret: string, place: string): Promise<User | Refusal>;
  /** Signs in by card. Where the user has a PIN, the card is half of the proof: go on with {@link checkPin}. */
  byCard(number: string, place: string): Promise<User | Refusal>;
  byCode(code: string, place: string): Promise<User | Refusal>;
  checkPin(user: User, pin: string, place: string): Promise<User | Refusal>;
}

export interface SignInParts {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly secrets: Pick<Secrets, "cardIndexes" | "codeIndexes" | "verifySecret" | "bucket">;
  readonly clock: Clock;
  readonly box: BoxId;
  /** Absent: every password is this box's own. */
  readonly directories?: Pick<DirectoryPasswords, "check">;
}

/** Longer than anybody's, shorter than what makes hashing it an attack. */
const mostSecretLength = 1024;

export function createSignIn({ accounting, secrets, clock, box, directories }: SignInParts): SignIn {
  const tries = new SignInAttempts(accounting, clock, { kind: "box", name: box });
  const here = (place: string): Subject[] => [
    { subject: `place.${encodeURIComponent(place)}`, limit: triesPerReader },
    { subject: `box.${box}`, limit: triesPerBox },
  ];
  const account = (user: User): Subject => ({ subject: `user.${user.id}`, limit: triesPerAccount });

  /** Only what proves the whole person forgives. */
  const proved = async (user: User | Refusal, whole: boolean): Promise<User | Refusal> => {
    if (isRefusal(user)) return user;
    const now = accounting.query({ name: "user", id: user.id });
    if (!now || !isPresent(now, clock.now())) return refuse("account-closed");
    if (whole) await tries.forgive(account(user).subject);
    return user;
  };

  const matches = async (text: string, hash: string | undefined): Promise<boolean> =>
    text !== "" && text.length <= mostSecretLength && (await secrets.verifySecret(text, hash));

  /** The box's own password comes first; a user without one is asked for at their directory. */
  const hasPassword = async (
    user: User | undefined,
    password: string,
  ): Promise<User | Refusal | undefined> => {
    if (await matches(password, user?.password)) return user;
    const isTheirs =
      user && user.password === undefined && password !== "" && password.length <= mostSecretLength;
    return isTheirs ? directories?.check(user, password) : undefined;
  };

  /** A directory may have a person of the same login: an administrator with a password of this box still signs in. */
  const withOwnPassword = (login: string): User | undefined => {
    const user = accounting.query({ name: "user-by-login", login });
    return user?.password === undefined ? undefined : user;
  };

  const byLogin = async (
    login: string,
    place: string,
    proves: (user: User | undefined) => Promise<User | Refusal | undefined>,
  ): Promise<User | Refusal> => {
    const name = loginOf(login);
    const user = accounting.query({ name: "user-by-name", typed: login }) ?? withOwnPassword(login);
    // An unknown login locks like any other: otherwise five tries would tell which ones exist.
    const counted = user
      ? account(user)
      : { subject: `nobody.${secrets.bucket(name)}`, limit: triesPerAccount };
    return proved(await tries.attempt([counted, ...here(place)], () => proves(user)), true);
  };

  return {
    byPassword: (login, password, place) => byLogin(login, place, (user) => hasPassword(user, password)),

    // Without a right PIN the password is always checked: the time reveals nothing. A PIN, also a mistyped one, is not shown to a directory.
    byPasswordOrPin: (login, secret, place) =>
      byLogin(login, place, async (user) => {
        if (await matches(secret, user?.pin)) return user;
        const isPin = user?.pin !== undefined && /^\d+$/.test(secret);
        return isPin
          ? (await matches(secret, user.password))
            ? user
            : undefined
          : hasPassword(user, secret);
      }),

    byCard: async (number, place) => {
      const user = accounting.query({ name: "user-by-card", indexes: secrets.cardIndexes(number) });
      const until = user && tries.locked([account(user)]);
      if (until !== undefined) return refuse("locked", { until });
      const found = await proved(await tries.attempt(here(place), () => user), user?.pin === undefined);
      const card =
        isRefusal(found) &&
        found.refused === "sign-in-failed" &&
        accounting.query({ name: "card", indexes: secrets.cardIndexes(number) });
      return card && card.endsAt !== undefined ? refuse("card-ended", { until: card.endsAt }) : found;
    },

    byCode: async (code, place) => {
      const found = accounting.query({ name: "user-by-code", indexes: secrets.codeIndexes(code) });
      // Codes of visits are as long as their own number asks.
      const longEnough =
        found?.visit !== undefined || code.length >= codeDigits(accounting.query({ name: "user-count" }));
      const user = longEnough ? found : undefined;
      // A locked user's code is answered like an unknown one: "locked" would tell a guesser that it exists.
      const usable = user && tries.locked([account(user)]) === undefined ? user : undefined;
      return proved(await tries.attempt(here(place), () => usable), user?.pin === undefined);
    },

    checkPin: async (user, pin, place) => {
      const found = await tries.attempt([account(user), ...here(place)], async () =>
        (await matches(pin, user.pin)) ? user : undefined,
      );
      return proved(found, true);
    },
  };
}
