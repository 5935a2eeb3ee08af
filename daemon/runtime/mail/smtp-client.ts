// Hands mails to one SMTP server, one at a time, over a connection that is kept between them. Failures are
// returned as a code with the server's message, never thrown.
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import type SMTPConnection from "nodemailer/lib/smtp-connection";
import { minuteMs, secondMs } from "#domain/time-units.ts";
import type { Clock } from "../clock.ts";
import { loadSiteAuthorities } from "../outgoing/site-authorities.ts";
import { type MailAccount, type MailTokens, withSignIn } from "./mail-accounts.ts";
import { isAboutOneMail, MailError, type MailFailure } from "./mail-failure.ts";
import type { ComposedMail } from "./smtp.ts";
import { type SmtpError, toConnectionFailure, toMailFailure } from "./smtp-replies.ts";

export interface WaitingTimes {
  readonly greetingMs: number;
  readonly replyMs: number;
}

export const waitingTimes = {
  /** RFC 5321, 4.5.3.2. A client that leaves sooner sends again what the server has taken. */
  standard: { greetingMs: 5 * minuteMs, replyMs: 10 * minuteMs },
  /** Before the greeting nothing is sent, so a silent server can be left for another one. */
  withFallback: { greetingMs: 20 * secondMs, replyMs: 10 * minuteMs },
  /** Somebody has pressed a test button and watches the page. */
  trial: { greetingMs: 20 * secondMs, replyMs: 50 * secondMs },
} as const satisfies Record<string, WaitingTimes>;

/** The connect timeout is short so that failover is quick when a server is down. */
const connectMs = 5 * secondMs;
/** Exchange Online gives an account three connections, which boxes and copiers may have to share. */
const keepIdleMs = 30 * secondMs;

export class SmtpClient {
  readonly #account: MailAccount;
  readonly #tokens: MailTokens;
  readonly #clock: Pick<Clock, "after">;
  #socket: Socket | undefined;
  /** The connection, once the box is signed in. */
  #session: SMTPConnection | undefined;
  #cancelIdleTimer: (() => void) | undefined;
  #isSending = false;
  #isClosed = false;

  constructor(account: MailAccount, tokens: MailTokens, clock: Pick<Clock, "after">) {
    this.#account = account;
    this.#tokens = tokens;
    this.#clock = clock;
  }

  /** Returns undefined if the server accepted the mail. Without a mail, it only connects and signs in. */
  async send(mail: ComposedMail | undefined, times: WaitingTimes): Promise<MailFailure | undefined> {
    this.#cancelIdleTimer?.();
    if (mail && this.#session?.destroyed === false) {
      const failure = await this.#transfer(this.#session, mail);
      // A kept connection may only have lasted too long, so a new one is asked too.
      if (!failure || isAboutOneMail(failure) || failure.mayHaveArrived) return failure;
    }
    return withSignIn(this.#account, this.#tokens, async (accessToken) => {
      const failure = await this.#open(accessToken, times).then(
        (session) => mail && this.#transfer(session, mail),
        (error: SmtpError) => toConnectionFailure(error, this.#account),
      );
      if (failure?.problem === "sign-in") throw new MailError(failure.problem, failure.told);
      return failure;
    }).catch((error: unknown) => {
      if (error instanceof MailError) return error.failure;
      throw error;
    });
  }

  /** Ends the kept connection, unless a mail is on it. */
  release(): void {
    if (this.#isSending || !this.#session) return;
    this.#cancelIdleTimer?.();
    this.#session.quit();
    this.#session.close();
    this.#session = undefined;
  }

  /** Opens no further connection. A mail that is under way still gets its answer. */
  close(): void {
    this.#isClosed = true;
    if (this.#session) this.release();
    else this.abort();
  }

  abort(): void {
    this.#socket?.destroy(new Error("The box closed the connection"));
  }

  async #open(accessToken: string | undefined, times: WaitingTimes): Promise<SMTPConnection> {
    const { server, port, encryption, user, password } = this.#account;
    this.release();
    // Loaded lazily to save memory on boxes that send no mail.
    const { default: Connection } = await import("nodemailer/lib/smtp-connection");
    const { default: XOAuth2 } = await import("nodemailer/lib/xoauth2");
    if (this.#isClosed) throw new Error("The box closed the connection");
    const host = server.replace(/^\[(.*)\]$/, "$1");
    const session = new Connection({
      connection: await this.#connect(host, port),
      host,
      secure: encryption === "tls",
      requireTLS: encryption === "starttls",
      ignoreTLS: encryption === "none",
      ...(encryption !== "none" && { tls: loadSiteAuthorities() }),
      ...(accessToken && {
        customAuth: { XOAUTH2: (dialogue) => presentToken(dialogue, user, accessToken) },
      }),
      connectionTimeout: times.greetingMs,
      greetingTimeout: times.greetingMs,
      socketTimeout: times.replyMs,
    });
    // An error between two mails only ends the connection, and the next mail opens another.
    session.on("error", () => undefined);
    // Nodemailer keeps to the method XOAUTH2 only if it is given a source of tokens.
    const auth = accessToken
      ? { user, oauth2: new XOAuth2({ user, accessToken }) }
      : { user, pass: password };
    try {
      await runStep(session, (done) => session.connect(done));
      if (user !== "" && session.allowsAuth) await runStep(session, (done) => session.login(auth, done));
    } catch (error) {
      session.close();
      throw error;
    }
    this.#session = session;
    return session;
  }

  /** Nodemailer has one deadline for connecting and for the greeting, so the box connects by itself. */
  async #connect(host: string, port: number): Promise<Socket> {
    const socket = connect({ host, port });
    this.#socket = socket;
    const giveUp = (): void =>
      void socket.destroy(Object.assign(new Error("Connection timeout"), { code: "ETIMEDOUT" }));
    socket.on("error", () => undefined);
    socket.once("connectionAttempt", () => socket.setTimeout(connectMs, giveUp));
    await once(socket, "connect");
    return socket.setTimeout(0, giveUp);
  }

  async #transfer(session: SMTPConnection, mail: ComposedMail): Promise<MailFailure | undefined> {
    this.#isSending = true;
    this.#socket?.ref();
    const content = mail.createReadStream();
    const failure = await runStep(session, (done) => session.send(mail.getEnvelope(), content, done)).then(
      () => undefined,
      (error: SmtpError): MailFailure => ({
        ...toMailFailure(error, this.#account, mail.getEnvelope()),
        ...(content.readableEnded && error.responseCode === undefined && { mayHaveArrived: true }),
      }),
    );
    if (failure && isAboutOneMail(failure))
      await runStep(session, (done) => session.reset(done)).catch(() => session.close());
    this.#isSending = false;
    this.#socket?.unref();
    if (this.#isClosed || (failure && !isAboutOneMail(failure))) this.release();
    else this.#cancelIdleTimer = this.#clock.after(keepIdleMs, () => this.release());
    return failure;
  }
}

/** Runs one step of the dialogue. Nodemailer tells of its failure by the callback, or only by an event. */
function runStep(
  session: SMTPConnection,
  start: (done: (error?: Error | null) => void) => void,
): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  // The callback with the server's last words may come just after the end.
  const onEnd = (): void => queueMicrotask(() => reject(new Error("Connection closed unexpectedly")));
  session.once("error", reject).once("end", onEnd);
  start((error) => (error ? reject(error) : resolve()));
  return promise.finally(() => session.off("error", reject).off("end", onEnd));
}

const maxCommandLength = 510;

/**
 * Signs in by XOAUTH2. Nodemailer always puts the token on the command's line, which Microsoft's tokens make
 * longer than RFC 4954 allows.
 */
async function presentToken(
  { sendCommand }: { sendCommand(line: string): Promise<{ readonly status: number }> },
  user: string,
  accessToken: string,
): Promise<void> {
  const response = Buffer.from(`user=${user}\x01auth=Bearer ${accessToken}\x01\x01`).toString("base64");
  const command = `AUTH XOAUTH2 ${response}`;
  const [first, rest] = command.length > maxCommandLength ? ["AUTH XOAUTH2", [response]] : [command, []];
  let { status } = await sendCommand(first);
  // Gmail sends a refusal as another challenge, and gives its code after an empty line.
  for (const line of [...rest, ""]) if (status === 334) ({ status } = await sendCommand(line));
  if (status !== 235) throw new Error("the token was refused");
}
