// Checks the passwords of users who come from an LDAP directory. A hash of each user's last correct password
// is cached for use while the directory is down. The cache stays on this box: it is never in the replicated
// store or a backup. Passwords of users with a role are never cached. The PINs of a library's patrons are
// cached here too.
import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { isFault } from "#runtime/faults.ts";
import { RememberedPasswords } from "./remembered-passwords.ts";

/** The refusals for the states of an account that a directory names. */
const refusalsByState = {
  "password-must-change": "directory-must-change",
  "account-locked": "directory-locked",
  "account-restricted": "directory-restricted",
} as const;

/** "away" means that the directory is unreachable, and "none" that no directory knows the user. */
export type PasswordVerdict = "right" | "wrong" | "away" | "none" | keyof typeof refusalsByState;

/** The user directories (LDAP) that can check a user's password. */
export interface PasswordDirectories {
  check(user: User, password: string): Promise<PasswordVerdict>;
}

interface DirectoryPasswordsParts extends Pick<Core, "clock" | "random" | "data"> {
  readonly log?: Core["log"];
  readonly directories: PasswordDirectories;
  readonly secrets: Pick<Secrets, "hashSecret" | "verifySecret" | "tokenHash">;
}

export const passwordCacheMs = 7 * 24 * 60 * 60_000;
/**
 * If the directory confirms the same password again within this time, it is not hashed again for the cache.
 * Some computers send the password with every print job.
 */
const freshMs = 60 * 60_000;

/**
 * Checks a password against the user's LDAP directory. While the directory does not answer, checks it against
 * the cached hash of the user's last correct password.
 */
export class DirectoryPasswords {
  readonly #parts: DirectoryPasswordsParts;
  readonly #remembered: RememberedPasswords;
  /**
   * The passwords confirmed within the last hour, hashed with a secret key that exists only in this process.
   */
  readonly #fresh = new Map<UserId, string>();
  readonly #key: string;

  private constructor(parts: DirectoryPasswordsParts, remembered: RememberedPasswords) {
    this.#parts = parts;
    this.#remembered = remembered;
    this.#key = Buffer.from(parts.random.bytes(32)).toString("hex");
  }

  static async open(parts: DirectoryPasswordsParts): Promise<DirectoryPasswords> {
    return new DirectoryPasswords(parts, await RememberedPasswords.open(parts.data, parts.log));
  }

  /**
   * Returns the user if the password is right. Returns undefined if the password is wrong or no directory
   * knows the user. Returns a refusal if the directory names a state of the account, or if it is down and no
   * password is cached for the user.
   */
  async check(user: User, password: string): Promise<User | Refusal | undefined> {
    const verdict = await this.#parts.directories.check(user, password);
    if (verdict === "right") {
      await this.remember(user, password);
      return user;
    }
    if (verdict === "away") return this.#checkAgainstCache(user, password);
    if (verdict === "none") return undefined;
    this.forget(user.id);
    return verdict === "wrong" ? undefined : refuse(refusalsByState[verdict]);
  }

  async #checkAgainstCache(user: User, password: string): Promise<User | Refusal | undefined> {
    if (!this.hasRecent(user, passwordCacheMs)) return refuse("directory-away");
    return (await this.isRemembered(user, password)) ? user : undefined;
  }

  /** Says whether the user has a cached password that was confirmed within this time. */
  hasRecent(user: User, withinMs: number): boolean {
    const known = hasRole(user) ? undefined : this.#remembered.get(user.id);
    return known !== undefined && Math.abs(this.#parts.clock.now() - known.at) < withinMs;
  }

  /** Compares a password with the cached one. It takes as long if there is none. */
  isRemembered(user: User | undefined, password: string): Promise<boolean> {
    return this.#parts.secrets.verifySecret(password, user && this.#remembered.get(user.id)?.hash);
  }

  async remember(user: User, password: string): Promise<void> {
    const { secrets, clock } = this.#parts;
    if (hasRole(user)) return this.forget(user.id);
    const now = clock.now();
    const fingerprint = secrets.tokenHash(`${this.#key} ${password}`);
    const before = this.#remembered.get(user.id);
    if (before && this.#fresh.get(user.id) === fingerprint && Math.abs(now - before.at) < freshMs) return;
    try {
      this.#remembered.delete(user.id);
      this.#remembered.set(user.id, { hash: await secrets.hashSecret(password), at: now });
      this.#fresh.set(user.id, fingerprint);
    } catch (error) {
      // If the hasher is overloaded, skip caching; the next sign-in will do it.
      if (!isFault(error, "overloaded")) throw error;
    }
    for (const [id, { at }] of this.#remembered.entries())
      if (Math.abs(now - at) >= passwordCacheMs) this.forget(id);
  }

  /** Forgets the passwords of erased people. */
  forgetErased(isErased: (user: UserId) => boolean): void {
    for (const [user] of this.#remembered.entries()) if (isErased(user)) this.forget(user);
  }

  forget(user: UserId): void {
    this.#fresh.delete(user);
    this.#remembered.delete(user);
  }

  /** Resolves when all pending writes have finished. */
  get written(): Promise<void> {
    return this.#remembered.written;
  }
}

const hasRole = ({ roles = [] }: User): boolean => roles.length > 0;
