// People who make their own account: a code sent to their mail address proves that it is theirs.
//
// Nothing is stored before the proof. What was typed goes back to the browser sealed, together with the code, so that any box can go on.
import type { Config } from "../../../config/index.ts";
import type { Accounting } from "../../accounting.ts";
import type { BoxId, UserId } from "../../domain/ids.ts";
import { emailOf, isLogin, loginOf } from "../../domain/login.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { triesPerAccount, triesPerReader, type User } from "../../domain/user.ts";
import type { Mailer } from "../../runtime/mail/mailer.ts";
import type { Clock } from "../../runtime/clock.ts";
import { type Random, uuidv7 } from "../../runtime/random.ts";
import { type Language, say } from "../../words/index.ts";
import { drawDigits } from "./codes.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { SignInAttempts } from "../../sign-in-attempts.ts";

interface RegistrationParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "seal" | "unseal" | "hashSecret" | "bucket">;
  readonly mailer: Pick<Mailer, "send" | "isSetUp">;
  /** Settings, read at each use. */
  readonly config: Pick<Config, "registration">;
  readonly clock: Clock;
  readonly random: Random;
  readonly box: BoxId;
}

export interface RegistrationWish {
  readonly login: string;
  readonly name: string;
  readonly email: string;
}

export interface RegistrationProof {
  readonly token: string;
  /** Typed from the mail. */
  readonly code: string;
  readonly password: string;
}

interface SealedWish extends RegistrationWish {
  readonly code: string;
  /** ms since 1970. */
  readonly until: number;
}

const codeDigits = 6;
/** Time to find the mail, also in another folder. */
const codeMs = 30 * 60_000;

export class Registration {
  readonly #parts: RegistrationParts;
  readonly #tries: SignInAttempts;

  constructor(parts: RegistrationParts) {
    this.#parts = parts;
    this.#tries = new SignInAttempts(parts.accounting, parts.clock, { kind: "box", name: parts.box });
  }

  /** Says whether people may make their own accounts here. */
  get isOpen(): boolean {
    const { config, mailer } = this.#parts;
    return config.registration.open && mailer.isSetUp;
  }

  /** Mail domains that are accepted; none: all. */
  get domains(): readonly string[] {
    return this.#parts.config.registration.domains;
  }

  /** Sends a code to the address. Answers what the browser brings back with it. */
  async begin(
    wish: RegistrationWish,
    place: string,
    language: Language,
  ): Promise<{ readonly token: string } | Refusal> {
    const { accounting, secrets, mailer, clock, random } = this.#parts;
    if (!this.isOpen) return refuse("registration-closed");
    const login = loginOf(wish.login);
    if (!isLogin(login)) return refuse("bad-input", { field: "login", detail: "login" });
    const email = emailOf(wish.email);
    if (!this.#isAccepted(email)) return refuse("registration-domain", { domains: this.domains.join(", ") });
    // Each mail counts, whatever comes of it: others' mailboxes cannot be filled from here.
    const counted = [{ subject: `register.${encodeURIComponent(place)}`, limit: triesPerReader }];
    const mayGoOn: Refusal = await this.#tries.attempt<never>(counted, () => undefined);
    if (mayGoOn.refused === "locked") return mayGoOn;
    // The login is no secret: it is refused to everybody who wants it.
    if (
      accounting.query({ name: "user-by-login", login }) ||
      accounting.query({ name: "closed-users", login }).length > 0
    )
      return refuse("already-exists", { kind: "user", name: login });
    const code = drawDigits(random, codeDigits);
    const known = accounting.query({ name: "user-by-name", typed: email });
    const subject = say(language, "mail.register.subject");
    // The owner of an address alone is told that it has an account.
    const text = known
      ? say(language, "mail.register.known", { login: known.login })
      : say(language, "mail.register.text", { code, login });
    if (!(await mailer.send({ to: email, subject, text, language })))
      return refuse("locked", { until: clock.now() + codeMs });
    const sealed: SealedWish = {
      login,
      name: wish.name,
      email,
      code: known ? "" : code,
      until: clock.now() + codeMs,
    };
    return { token: secrets.seal(JSON.stringify(sealed)) };
  }

  /** Makes the account once the code is right. */
  async finish(
    { token, code, password }: RegistrationProof,
    place: string,
    language: Language,
  ): Promise<User | Refusal> {
    const { accounting, secrets, config, clock, random } = this.#parts;
    if (!this.isOpen) return refuse("registration-closed");
    const wish = this.#opened(token);
    if (!wish) return refuse("registration-over");
    const subjects = [
      {
        subject: `register.${secrets.bucket(wish.email)}.${secrets.bucket(wish.login)}`,
        limit: triesPerAccount,
      },
      { subject: `place.${encodeURIComponent(place)}`, limit: triesPerReader },
    ];
    const right = await this.#tries.attempt(subjects, () =>
      wish.code !== "" && code === wish.code ? true : undefined,
    );
    if (isRefusal(right)) return right.refused === "sign-in-failed" ? refuse("registration-code") : right;
    const { login, name, email } = wish;
    const user = uuidv7(clock.now(), random) as UserId;
    const by = { kind: "user", name: login } as const;
    const { group } = config.registration;
    const groups = group === "" ? {} : { groups: [group] };
    const made = await accounting.execute({
      name: "add-user",
      by,
      user,
      login,
      displayName: name,
      limited: true,
      email,
      ...groups,
    });
    if (isRefusal(made)) return made;
    const hash = await secrets.hashSecret(password);
    return accounting.execute({ name: "change-user", by, user, change: { password: hash, language } });
  }

  #isAccepted(email: string): boolean {
    const { domains } = this;
    const domain = email.slice(email.lastIndexOf("@") + 1);
    return domains.length === 0 || domains.some((each) => each.toLowerCase() === domain);
  }

  #opened(token: string): SealedWish | undefined {
    const text = this.#parts.secrets.unseal(token);
    try {
      const wish = text === undefined ? undefined : (JSON.parse(text) as SealedWish);
      return wish && this.#parts.clock.now() < wish.until ? wish : undefined;
    } catch {
      return undefined;
    }
  }
}
