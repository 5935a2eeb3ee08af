// Self-registration: users prove that they own an email address by entering a code sent to it. Nothing is
// stored until then. Instead, the form data and the code go to the browser in an encrypted token, so any box
// can finish the registration. An observer leaves both steps to a voter, and can neither read nor forge the token.

import { z } from "zod";
import {
  type AttemptParts,
  countOfUnknown,
  listAddressCounts,
  SignInAttempts,
} from "#access/sign-in-rate-limit.ts";
import type { Config } from "#config/index.ts";
import { actorOfUser } from "#domain/access/actor.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import type { BoxId, CommandId, UserId } from "#domain/ids.ts";
import { isLogin, normalizeEmail, normalizeLogin } from "#domain/people/login.ts";
import { mailboxOf } from "#domain/people/mailbox.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { dayMs, hourMs } from "#domain/time-units.ts";
import type { Call } from "#http/handler.ts";
import { hashChosenPassword } from "#runtime/crypto/chosen-password.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { TextCipher } from "#runtime/crypto/text-encryption.ts";
import type { Mailer } from "#runtime/mail/outgoing-mail-queue.ts";
import { type Random, uuidv7 } from "#runtime/random.ts";
import { type ActingBox, actAtVoter, type VoterAct } from "#runtime/voter-act.ts";
import { type Language, say } from "#words/index.ts";
import { allLanguages } from "#words/languages.ts";
import { registrationRoutes } from "./routes/registration.ts";
import { randomDigits } from "./sign-in-code-generator.ts";

interface RegistrationParts extends AttemptParts, ActingBox {
  readonly secrets: Pick<Secrets, "encrypt" | "decrypt" | "hashSecret" | "bucket" | "mac">;
  readonly mailer: Pick<Mailer, "send" | "isSetUp">;
  /** The self-registration settings. They are read at each use rather than copied at startup. */
  readonly config: Pick<Config, "registration">;
  readonly random: Random;
}

export type RegistrationRequest = Call<(typeof registrationRoutes)["POST /api/v1/registration"]>["body"];

export type RegistrationProof = Call<
  (typeof registrationRoutes)["POST /api/v1/registration/confirmation"]
>["body"];

interface EncryptedRequest extends RegistrationRequest {
  readonly code: string;
  /** When the code expires, in ms since 1970. */
  readonly until: number;
}

const codeDigits = 6;
/** How long a code is valid: enough to find the email even in a spam folder. */
const codeValidityMs = 30 * 60_000;
const maxWrongCodesPerHour = 100;

/** A step of the form, with the browser's network address and language. */
interface Step<Body> {
  readonly body: Body;
  readonly address: string;
  readonly language: Language;
}

const stepOf = <Body>(body: z.ZodType<Body>): z.ZodType<Step<Body>> =>
  z.object({ body, address: z.string().max(100), language: z.enum(allLanguages) });

export class Registration {
  readonly #parts: RegistrationParts;
  readonly #tries: SignInAttempts;
  /** When each observer passed on a wrong code. Unlike the stored counts, these cannot be cleared by a stolen one. */
  readonly #wrongCodes = new Map<BoxId, readonly number[]>();
  readonly #beginning: VoterAct<ActingBox, Step<RegistrationRequest>, { readonly token: string }> = {
    path: "begin-registration",
    request: stepOf(registrationRoutes["POST /api/v1/registration"].body),
    carryOut: (_, step, from) => this.#begin(step, from),
  };
  readonly #finishing: VoterAct<ActingBox, Step<RegistrationProof>, User> = {
    path: "finish-registration",
    request: stepOf(registrationRoutes["POST /api/v1/registration/confirmation"].body),
    carryOut: (_, step, from) => this.#finish(step, from),
  };

  constructor(parts: RegistrationParts) {
    this.#parts = parts;
    this.#tries = new SignInAttempts(parts);
    parts.voterActs?.serve(this.#beginning, parts);
    parts.voterActs?.serve(this.#finishing, parts);
  }

  /** Says whether people may make their own accounts here. */
  get isOpen(): boolean {
    const { config, mailer } = this.#parts;
    return config.registration.open && mailer.isSetUp;
  }

  /** The accepted email domains. An empty list accepts all. */
  get domains(): readonly string[] {
    return this.#parts.config.registration.domains;
  }

  /** Emails a code to the address, and returns the token that the browser must send back with that code. */
  begin(
    body: RegistrationRequest,
    address: string,
    language: Language,
  ): Promise<{ readonly token: string } | Refusal> {
    return actAtVoter(this.#beginning, this.#parts, { body, address, language });
  }

  /** Makes the account once the code is right. */
  finish(body: RegistrationProof, address: string, language: Language): Promise<User | Refusal> {
    return actAtVoter(this.#finishing, this.#parts, { body, address, language });
  }

  async #begin(
    { body: request, address, language }: Step<RegistrationRequest>,
    box: BoxId,
  ): Promise<{ readonly token: string } | Refusal> {
    const { accounting, secrets, mailer, clock, random } = this.#parts;
    if (!this.isOpen) return refuse("registration-closed");
    const login = normalizeLogin(request.login);
    if (!isLogin(login)) return badInput("login", "login");
    const email = normalizeEmail(request.email);
    if (!this.#isAccepted(email)) return refuse("registration-domain", { domains: this.domains.join(", ") });
    // Count every email against the rate limit, so that this form cannot be used to flood someone's mailbox.
    const counts = [
      countOfUnknown(secrets, `mailbox ${mailboxOf(email)}`),
      ...listAddressCounts(this.#parts, "registrations-of-address", address),
      countOf("registrations", box),
    ];
    const refusal = await this.#tries.admit(counts, { way: "web", address });
    if (refusal) return refusal;
    // Logins are not secret, so it is fine to reveal that one is taken.
    if (
      accounting.query({ name: "user-by-login", login }) ||
      accounting.query({ name: "closed-users", login }).length > 0
    )
      return refuse("already-exists", { kind: "user", name: login });
    const code = randomDigits(random, codeDigits);
    const existingUser =
      accounting.query({ name: "user-by-name", typed: email }) ??
      accounting.query({ name: "user-by-mailbox", email });
    const subject = say(language, "mail.register.subject");
    // If the address already has an account, say so only in the email, never in the API response.
    const text = existingUser
      ? say(language, existingUser.closed ? "mail.register.closed" : "mail.register.known", {
          login: existingUser.login,
        })
      : say(language, "mail.register.text", { code, login });
    const until = clock.now() + codeValidityMs;
    if (
      !(await mailer.send({ to: email, subject, text, language }, { priority: "awaited", expiresAt: until }))
    )
      return refuse("locked", { until });
    const sealed: EncryptedRequest = {
      login,
      name: request.name,
      email,
      code: existingUser ? "" : code,
      until,
    };
    return { token: (await this.#openCipher()).encrypt(JSON.stringify(sealed)) };
  }

  async #finish({ body, address, language }: Step<RegistrationProof>, from: BoxId): Promise<User | Refusal> {
    const { token, code, password } = body;
    const { accounting, secrets, config, clock, random } = this.#parts;
    if (!this.isOpen) return refuse("registration-closed");
    const request = await this.#decryptRequest(token);
    if (!request) return refuse("registration-over");
    const isRight = request.code !== "" && code === request.code;
    const locked = from === this.#parts.box ? undefined : this.#countCodeOf(from, isRight);
    if (locked) return locked;
    const count = countOfUnknown(secrets, `registration ${mailboxOf(request.email)}`);
    const right = await this.#tries.attempt([count], { way: "web", proof: "code", address }, () =>
      isRight ? true : undefined,
    );
    if (isRefusal(right)) return right.refused === "sign-in-failed" ? refuse("registration-code") : right;
    const { login, name, email } = request;
    const hash = await hashChosenPassword(secrets, password, { login, name });
    if (isRefusal(hash)) return hash;
    // Several codes may have been asked for before the first was used.
    const taken = refuse("already-exists", { kind: "user", name: email });
    if (accounting.query({ name: "user-by-mailbox", email })) return taken;
    const day = Math.floor(clock.now() / dayMs);
    const user = uuidv7(clock.now(), random) as UserId;
    const by = actorOfUser("user", { id: user, login });
    const { group } = config.registration;
    const groups = group === "" ? {} : { groups: [group] };
    const created = await accounting.execute({
      name: "add-user",
      // Of two confirmations at the same moment, even at two boxes, the state takes one. The id names
      // the day, because it is remembered for longer than an erased person's mailbox may be.
      id: `register.${secrets.mac(`mailbox ${mailboxOf(email)} ${day}`)}` as CommandId,
      by,
      user,
      login,
      displayName: name,
      limited: true,
      email,
      ...groups,
    });
    if (isRefusal(created)) return created.refused === "command-conflict" ? taken : created;
    return accounting.execute({ name: "change-user", by, user, change: { password: hash, language } });
  }

  #countCodeOf(observer: BoxId, isRight: boolean): Refusal | undefined {
    const now = this.#parts.clock.now();
    const recent = this.#wrongCodes.get(observer)?.filter((at) => now - at < hourMs) ?? [];
    if (recent.length >= maxWrongCodesPerHour)
      return refuse("locked", { until: Math.min(...recent) + hourMs });
    this.#wrongCodes.set(observer, isRight ? recent : [...recent, now]);
    return undefined;
  }

  #isAccepted(email: string): boolean {
    const { domains } = this;
    const domain = email.slice(email.lastIndexOf("@") + 1);
    return domains.length === 0 || domains.some((each) => each.toLowerCase() === domain);
  }

  async #openCipher(): Promise<TextCipher> {
    const { voterActs, secrets } = this.#parts;
    return voterActs ? voterActs.openCipher() : secrets;
  }

  async #decryptRequest(token: string): Promise<EncryptedRequest | undefined> {
    const text = (await this.#openCipher()).decrypt(token);
    try {
      const request = text === undefined ? undefined : (JSON.parse(text) as EncryptedRequest);
      return request && this.#parts.clock.now() < request.until ? request : undefined;
    } catch {
      return undefined;
    }
  }
}
