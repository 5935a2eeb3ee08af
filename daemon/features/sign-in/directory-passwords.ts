// Checks passwords of people whose directory knows them. The last right one is remembered by this box alone, for days on which the directory
// does not answer; never for people with a role, and never in the store or a backup.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { UserId } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";
import { replaceFile } from "../../runtime/files.ts";
import type { Random } from "../../runtime/random.ts";
import type { Secrets } from "../../runtime/secrets.ts";

/** Directories that can check a password. */
export interface PasswordDirectories {
  /** "none": no directory knows the person. */
  check(user: User, password: string): Promise<"right" | "wrong" | "away" | "none">;
}

interface Parts {
  readonly directories: PasswordDirectories;
  readonly secrets: Pick<Secrets, "hashSecret" | "verifySecret" | "tokenHash">;
  readonly clock: Clock;
  readonly random: Random;
  /** The data directory. */
  readonly data: string;
}

interface RememberedPassword {
  readonly hash: string;
  /** Time at which the directory last confirmed it. */
  readonly at: number;
}

export const rememberedMs = 7 * 24 * 60 * 60_000;
/** Within this time a computer that sends its password with each job costs no further hash. */
const freshMs = 60 * 60_000;
/** People of one site who type their password at one box in a week. */
const mostRemembered = 5_000;

/** Checks a password at the user's directory, or against the remembered one while the directory does not answer. */
export class DirectoryPasswords {
  readonly #parts: Parts;
  readonly #remembered: Map<UserId, RememberedPassword>;
  /** Passwords confirmed within the hour, hashed under a key of this process. */
  readonly #fresh = new Map<UserId, string>();
  readonly #key: string;
  #written = Promise.resolve();

  private constructor(parts: Parts, remembered: Map<UserId, RememberedPassword>) {
    this.#parts = parts;
    this.#remembered = remembered;
    this.#key = Buffer.from(parts.random.bytes(32)).toString("hex");
  }

  static async open(parts: Parts): Promise<DirectoryPasswords> {
    return new DirectoryPasswords(
      parts,
      readRemembered(await readFile(fileIn(parts.data), "utf8").catch(() => "")),
    );
  }

  /** undefined: wrong, or no directory knows the person. */
  async check(user: User, password: string): Promise<User | Refusal | undefined> {
    const found = await this.#parts.directories.check(user, password);
    if (found === "right") {
      await this.#remember(user, password);
      return user;
    }
    if (found === "wrong") this.#forget(user.id);
    return found === "away" ? this.#withoutDirectory(user, password) : undefined;
  }

  async #withoutDirectory(user: User, password: string): Promise<User | Refusal | undefined> {
    const known = hasRole(user) ? undefined : this.#remembered.get(user.id);
    if (!known || Math.abs(this.#parts.clock.now() - known.at) >= rememberedMs)
      return refuse("directory-away");
    return (await this.#parts.secrets.verifySecret(password, known.hash)) ? user : undefined;
  }

  async #remember(user: User, password: string): Promise<void> {
    const { secrets, clock } = this.#parts;
    if (hasRole(user)) return this.#forget(user.id);
    const now = clock.now();
    const fingerprint = secrets.tokenHash(`${this.#key} ${password}`);
    const before = this.#remembered.get(user.id);
    if (before && this.#fresh.get(user.id) === fingerprint && Math.abs(now - before.at) < freshMs) return;
    try {
      this.#remembered.delete(user.id);
      this.#remembered.set(user.id, { hash: await secrets.hashSecret(password), at: now });
      this.#fresh.set(user.id, fingerprint);
    } catch (error) {
      // Too many sign-ins at once: this one is remembered next time.
      if (!isFault(error, "overloaded")) throw error;
    }
    for (const [id, { at }] of this.#remembered)
      if (Math.abs(now - at) >= rememberedMs || this.#remembered.size > mostRemembered)
        this.#remembered.delete(id);
    this.#write();
  }

  /** Forgets the passwords of erased people. */
  forgetErased(isErased: (user: UserId) => boolean): void {
    for (const user of this.#remembered.keys()) if (isErased(user)) this.#forget(user);
  }

  #forget(user: UserId): void {
    this.#fresh.delete(user);
    if (this.#remembered.delete(user)) this.#write();
  }

  /** One write after the other; without room on the disk nothing is remembered over a restart. */
  #write(): void {
    const text = (): string => JSON.stringify(Object.fromEntries(this.#remembered));
    this.#written = this.#written
      .then(() => replaceFile(fileIn(this.#parts.data), text()))
      .catch(() => undefined);
  }

  /** Settled once all is on the disk. */
  get written(): Promise<void> {
    return this.#written;
  }
}

const fileIn = (data: string): string => join(data, "remembered-passwords.json");

const hasRole = ({ roles = [] }: User): boolean => roles.length > 0;

function readRemembered(text: string): Map<UserId, RememberedPassword> {
  try {
    return new Map(Object.entries(JSON.parse(text) as Record<string, RememberedPassword>)) as Map<
      UserId,
      RememberedPassword
    >;
  } catch {
    return new Map();
  }
}
