// Signs users in by password, card, code or PIN. A refusal never says which of the credentials was wrong. Wrong
// tries that name a user count against that user, and those that name nobody against the reader and the box.

import {
  type AttemptParts,
  countOfUnknown,
  markOf,
  SignInAttempts,
  type TryDescription,
} from "#access/sign-in-rate-limit.ts";
import { requiredCodeDigits } from "#domain/access/sign-in-code-length.ts";
import { countOf, type TryCount } from "#domain/access/sign-in-lockout.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { joinDigitGroups, patronOf } from "#domain/people/patron.ts";
import { hasValidSlip } from "#domain/people/slip.ts";
import { refuseIfSuspended } from "#domain/people/suspension.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { isPanelPlace } from "#domain/printers/copier-panel.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { addressGroupOf } from "#runtime/network/address-group.ts";
import type { DirectoryPasswords } from "./directory-passwords.ts";
import { isKnownBrowser, type TryOrigin } from "./known-browsers.ts";
import { PasswordQueue, type QueueSource } from "./password-queue.ts";
import type { PatronPins } from "./patron-pins.ts";
import { isFirstPassword, isValidLinkOf, userOfLink } from "./slip-secrets.ts";

export interface SignIn {
  /**
   * Signs in by login and password. A closed account is refused like an unknown login. "account-closed" is
   * returned only if the password was right and the account was closed during the check. The first
   * password of a slip is accepted only at the sign-in page, and answered with "first-password" elsewhere.
   */
  byPassword(login: string, password: string, origin: TryOrigin): Promise<User | Refusal>;
  /** Finds the user of a slip's link or a reset link. The caller spends the link. */
  byLink(link: string, address: string): Promise<User | Refusal>;
  /** Signs in at a terminal by login and either password or PIN, since many users know only their PIN. */
  byPasswordOrPin(login: string, secret: string, terminal: string): Promise<User | Refusal>;
  /**
   * Signs in by card. If the user has a PIN, the caller must also call {@link checkPin}. A reader over its limit
   * answers "card-needs-secret" to every card, and the caller goes on with {@link byCardAndSecret}.
   */
  byCard(number: string, terminal: string): Promise<User | Refusal>;
  /** Signs in by card and PIN or password. An unknown card is answered like a wrong secret. */
  byCardAndSecret(number: string, secret: string, terminal: string): Promise<User | Refusal>;
  byCode(code: string, terminal: string): Promise<User | Refusal>;
  /** Refuses while too many wrong codes were typed at this terminal or box. */
  refuseIfCodesLocked(terminal: string): Refusal | undefined;
  checkPin(user: User, pin: string, terminal: string): Promise<User | Refusal>;
  /** Says whether a number that is nobody's card or code may be a library card's, for {@link byCardAndSecret}. */
  mayBeBarcode(number: string): boolean;
}

export interface SignInParts extends AttemptParts {
  readonly secrets: Pick<Secrets, "cardIndexes" | "codeIndexes" | "verifySecret" | "bucket" | "mac">;
  /** Checks passwords against directories. If absent, only local passwords are checked. */
  readonly directories?: Pick<DirectoryPasswords, "check">;
  readonly patrons?: PatronPins;
}

/** Longer than any real password, but short enough that hashing it cannot be used as an attack. */
const maxSecretLength = 1024;
/** A wrong secret after a card is answered no sooner, which hides the time that a user's directory takes. */
export const wrongCardSecretMs = 1_500;

const addressSource = (address: string): QueueSource => ({
  name: `address ${addressGroupOf(address)}`,
  maxWaiting: 256,
});
const knownBrowsersSource = ({ id }: User): QueueSource => ({ name: `user ${id}`, maxWaiting: 32 });
const terminalSource = (terminal: string): QueueSource => ({ name: `terminal ${terminal}`, maxWaiting: 4 });

const wayOf = (place: string): "copier" | "terminal" => (isPanelPlace(place) ? "copier" : "terminal");

const isFailure = (outcome: User | Refusal): boolean =>
  isRefusal(outcome) && outcome.refused === "sign-in-failed";

export const createSignIn = (parts: SignInParts): SignIn => new CredentialCheck(parts);

class CredentialCheck implements SignIn {
  readonly #parts: SignInParts;
  readonly #tries: SignInAttempts;
  readonly #turns: PasswordQueue;

  constructor(parts: SignInParts) {
    this.#parts = parts;
    this.#tries = new SignInAttempts(parts);
    this.#turns = new PasswordQueue(parts.clock);
  }

  async byPassword(login: string, password: string, origin: TryOrigin): Promise<User | Refusal> {
    const { at, address } = origin;
    const user = this.#findByLogin(login);
    const isKnown = user !== undefined && isKnownBrowser(this.#parts.secrets, user, origin);
    const count = isKnown ? countOf("known-browsers", user.id) : this.#countOfLogin(user, login);
    const source = isKnown ? knownBrowsersSource(user) : addressSource(address);
    const kind = at === "session" ? "fresh-proof-failed" : "wrong-try";
    const description = {
      kind,
      way: at === "ipp" ? "ipp" : "web",
      proof: "password",
      user,
      address,
    } as const;
    const found = await this.#tryInTurn(
      source,
      count,
      description,
      () =>
        this.#checkPatron(user, login, password) ??
        this.#checkPassword(user, password, at === "sign-in-page"),
    );
    if (isRefusal(found)) return found;
    // A print client sends its password with every job, and each reset would give a guesser five more attempts.
    if (at === "ipp") return this.#complete(found, description);
    await this.#tries.forgive(count);
    // A browser's sign-in is logged when its session opens, after the second factor.
    return this.#refuseIfClosed(found, description) ?? found;
  }

  async byLink(link: string, address: string): Promise<User | Refusal> {
    const { accounting, secrets, clock } = this.#parts;
    const id = userOfLink(link);
    const user = accounting.query({ name: "user", id });
    const description = { way: "web", proof: "link", user, address } as const;
    const found = await this.#tries.attempt([countOfUnknown(secrets, `link ${id}`)], description, () =>
      user && isValidLinkOf(secrets, user, link, clock.now()) ? user : undefined,
    );
    if (isFailure(found)) return refuse("slip-ended");
    return isRefusal(found) ? found : (this.#refuseIfClosed(found, description) ?? found);
  }

  async byPasswordOrPin(login: string, secret: string, place: string): Promise<User | Refusal> {
    const user = this.#findByLogin(login);
    const count = this.#countOfLogin(user, login);
    const description = { way: wayOf(place), proof: "password", user, place } as const;
    const found = await this.#tryInTurn(
      terminalSource(place),
      count,
      description,
      () => this.#checkPatron(user, login, secret) ?? this.#checkPinOrPassword(user, secret),
    );
    return this.#complete(found, description, count);
  }

  async byCard(number: string, place: string): Promise<User | Refusal> {
    const { accounting, secrets } = this.#parts;
    const indexes = secrets.cardIndexes(number);
    const description = { way: wayOf(place), proof: "card", place } as const;
    // A library card alone opens nothing, so it is no guess that the reader would have to count.
    if (this.#findPatron(number) && this.#mayBeLibraryCard(number)) return refuse("patron-needs-pin");
    const counts = this.#countsOfNumber(place, number).map(
      (count): TryCount => ({ ...count, marked: "once" }),
    );
    const found = await this.#tries.attempt(counts, description, () =>
      accounting.query({ name: "user-by-card", indexes }),
    );
    if (!isRefusal(found))
      return found.patron && (await this.#isReplacementCard(found, number))
        ? refuse("patron-needs-pin")
        : this.#completeUnlessPin(found, description);
    if (found.refused === "locked") return refuse("card-needs-secret");
    const endsAt = accounting.query({ name: "card", indexes })?.endsAt;
    return endsAt === undefined ? found : refuse("card-ended", { until: endsAt });
  }

  async byCardAndSecret(number: string, secret: string, place: string): Promise<User | Refusal> {
    const { accounting, secrets, clock } = this.#parts;
    const indexes = secrets.cardIndexes(number);
    const user = accounting.query({ name: "user-by-card", indexes });
    if (this.#mayBeLibraryCard(number) || (user?.patron && (await this.#isReplacementCard(user, number))))
      return this.#byLibraryCard(number, secret, place);
    const count = user ? countOf("pin", user.id) : countOfUnknown(secrets, `card ${indexes[0]}`);
    const description = { way: "terminal", proof: "pin", user, place } as const;
    const answerAt = clock.monotonic() + wrongCardSecretMs;
    const found = await this.#tryInTurn(terminalSource(place), count, description, async () => {
      const outcome = await ((user && this.#checkPatron(user, user.login, secret)) ??
        this.#checkPinOrPassword(user, secret));
      // "Your directory doesn't answer" would say that the card is somebody's.
      return isRefusal(outcome) ? undefined : outcome;
    });
    if (isFailure(found)) await clock.sleep(Math.max(0, answerAt - clock.monotonic()));
    return this.#complete(found, description, count);
  }

  async byCode(code: string, place: string): Promise<User | Refusal> {
    const { accounting, secrets } = this.#parts;
    const description = { way: "terminal", proof: "code", place } as const;
    if (this.#findPatron(code)) return refuse("patron-needs-pin");
    const found = await this.#tries.attempt(this.#countsOfNumber(place, code), description, () => {
      const user = accounting.query({ name: "user-by-code", indexes: secrets.codeIndexes(code) });
      // The minimum length of a code depends on the number of users. The codes of visitors (people who print
      // without an account) are exempt, because their length depends on the number of visits instead.
      const isLongEnough =
        user?.visit !== undefined ||
        code.length >= requiredCodeDigits(accounting.query({ name: "user-count" }));
      return isLongEnough ? user : undefined;
    });
    return isRefusal(found) ? found : this.#completeUnlessPin(found, description);
  }

  refuseIfCodesLocked(place: string): Refusal | undefined {
    return this.#tries.refuseIfLocked(this.#countsOfReader(place), {
      way: "terminal",
      proof: "voucher",
      place,
    });
  }

  async checkPin(user: User, pin: string, place: string): Promise<User | Refusal> {
    const count = countOf("pin", user.id);
    const description = { way: "terminal", proof: "pin", user, place } as const;
    const found = await this.#tries.attempt([count], description, async () =>
      (await this.#matches(pin, user.pin)) ? user : undefined,
    );
    return this.#complete(found, description, count);
  }

  mayBeBarcode(number: string): boolean {
    return this.#parts.patrons?.barcodeOf(this.#findByLogin(number), number) !== undefined;
  }

  /** A new patron's number was counted as an unknown card or code. The right PIN proves that it was no guess. */
  async #byLibraryCard(number: string, pin: string, place: string): Promise<User | Refusal> {
    const found = await this.byPasswordOrPin(number, pin, place);
    if (isRefusal(found)) return found;
    await Promise.all(this.#countsOfNumber(place, number).map((count) => this.#tries.takeBack(count)));
    return found;
  }

  /** A card that somebody other than a patron has registered here stays theirs. */
  #mayBeLibraryCard(number: string): boolean {
    const { accounting, secrets } = this.#parts;
    if (!this.mayBeBarcode(number)) return false;
    const holder = accounting.query({ name: "user-by-card", indexes: secrets.cardIndexes(number) });
    return !holder || (patronOf(holder) !== undefined && this.#findByLogin(number) !== undefined);
  }

  async #isReplacementCard(holder: User, number: string): Promise<boolean> {
    return (await this.#parts.patrons?.isLibraryCard(holder, joinDigitGroups(number))) ?? false;
  }

  #findPatron(barcode: string): User | undefined {
    return this.mayBeBarcode(barcode) ? this.#findByLogin(barcode) : undefined;
  }

  /** Returns undefined, and no promise, if the library system has no say about this login. */
  #checkPatron(
    user: User | undefined,
    login: string,
    pin: string,
  ): Promise<User | Refusal | undefined> | undefined {
    const { patrons, accounting } = this.#parts;
    const barcode = patrons?.barcodeOf(user, joinDigitGroups(login));
    if (barcode === undefined || pin === "" || pin.length > maxSecretLength) return undefined;
    const isShared = accounting.query({ name: "namesakes", login: normalizeLogin(barcode) }).length > 0;
    return isShared ? undefined : patrons?.check(user, barcode, pin);
  }

  /** A user with a password on the box is found even if a directory has a user with the same login. */
  #findByLogin(login: string): User | undefined {
    const { accounting } = this.#parts;
    const find = (typed: string): User | undefined => accounting.query({ name: "user-by-name", typed });
    const named = find(login) ?? find(joinDigitGroups(login));
    const local = named ? undefined : accounting.query({ name: "user-by-login", login });
    return named ?? (local?.password === undefined ? undefined : local);
  }

  #countOfLogin(user: User | undefined, login: string): TryCount {
    return user
      ? countOf("login", user.id)
      : countOfUnknown(this.#parts.secrets, `login ${normalizeLogin(joinDigitGroups(login))}`);
  }

  #countsOfReader(terminal: string): readonly TryCount[] {
    return [countOf("reader", terminal), countOf("readers", this.#parts.box)];
  }

  #countsOfNumber(terminal: string, number: string): readonly TryCount[] {
    const { secrets } = this.#parts;
    const mark = markOf(secrets, `card ${secrets.cardIndexes(number)[0]}`);
    return this.#countsOfReader(terminal).map((count) => ({ ...count, mark }));
  }

  /** An attempt whose count is locked is refused at once, and so takes no place in its source's queue. */
  async #tryInTurn(
    source: QueueSource,
    count: TryCount,
    description: TryDescription,
    check: () => Promise<User | Refusal | undefined>,
  ): Promise<User | Refusal> {
    return (
      this.#tries.refuseIfLocked([count], description) ??
      this.#turns.run(source, () => this.#tries.attempt([count], description, check), isFailure)
    );
  }

  async #matches(text: string, hash: string | undefined): Promise<boolean> {
    return (
      text !== "" && text.length <= maxSecretLength && (await this.#parts.secrets.verifySecret(text, hash))
    );
  }

  /** Checks the local password. Only a user who has none is checked against their directory. */
  async #checkPassword(
    user: User | undefined,
    password: string,
    admitsSlip = false,
  ): Promise<User | Refusal | undefined> {
    if (await this.#matches(password, user?.password)) return user;
    if (user?.slip && isFirstPassword(this.#parts.secrets, user, password)) {
      if (!hasValidSlip(user, this.#parts.clock.now())) return refuse("slip-ended");
      return admitsSlip ? user : refuse("first-password");
    }
    const isDirectoryPassword =
      user && user.password === undefined && password !== "" && password.length <= maxSecretLength;
    return isDirectoryPassword ? this.#parts.directories?.check(user, password) : undefined;
  }

  /**
   * What is not the user's PIN is always checked as a password too, so that the response time reveals nothing.
   * What could be a PIN is never sent to a directory, where wrong passwords could lock the account.
   */
  async #checkPinOrPassword(user: User | undefined, secret: string): Promise<User | Refusal | undefined> {
    if (await this.#matches(secret, user?.pin)) return user;
    if (user?.pin === undefined || !/^\d+$/.test(secret)) return this.#checkPassword(user, secret);
    return (await this.#matches(secret, user.password)) ? user : undefined;
  }

  /** At a terminal, a user who has a PIN is not signed in until they type it. A copier's panel cannot ask for it. */
  async #completeUnlessPin(user: User, description: TryDescription): Promise<User | Refusal> {
    const blocked = user.patron && (await this.#parts.patrons?.checkStanding(user));
    if (blocked) return blocked;
    if (user.pin === undefined) return this.#complete(user, description);
    return (
      this.#tries.refuseIfLocked([countOf("pin", user.id)], { ...description, user }) ??
      this.#refuseIfClosed(user, description) ??
      (description.way === "copier" ? this.#complete(user, description) : user)
    );
  }

  /** Logs a sign-in. It resets only the count of the secret that was right, never a guesser's elsewhere. */
  async #complete(
    found: User | Refusal,
    description: TryDescription,
    count?: TryCount,
  ): Promise<User | Refusal> {
    if (isRefusal(found)) return found;
    const closed = this.#refuseIfClosed(found, description);
    if (closed) return closed;
    if (count) await this.#tries.forgive(count);
    const suspended = this.#refuseIfSuspended(found, description);
    if (suspended) return suspended;
    this.#parts.recordSecurityEvent({ ...description, kind: "sign-in", user: found });
    return found;
  }

  /**
   * A print client would take a refusal for a wrong password, so its job is held instead. Whoever has only found a
   * card that needs a PIN must not read the reason.
   */
  #refuseIfSuspended(user: User, description: TryDescription): Refusal | undefined {
    const { clock, recordSecurityEvent } = this.#parts;
    if (description.way === "ipp" || (description.proof === "card" && user.pin !== undefined))
      return undefined;
    const refusal = refuseIfSuspended(user, clock.now());
    if (refusal)
      recordSecurityEvent({ ...description, kind: "sign-in-refused", user, reason: refusal.refused });
    return refusal;
  }

  #refuseIfClosed(user: User, description: TryDescription): Refusal | undefined {
    const { accounting, clock, recordSecurityEvent } = this.#parts;
    const current = accounting.query({ name: "user", id: user.id });
    if (current && isUserActive(current, clock.now())) return undefined;
    recordSecurityEvent({ ...description, kind: "sign-in-refused", user, reason: "account-closed" });
    return refuse("account-closed");
  }
}
