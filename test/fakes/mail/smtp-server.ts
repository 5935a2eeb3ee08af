// A fake SMTP server (RFC 5321) with TLS and authentication. It records the mails that it receives, and can
// refuse, delay or drop them.
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { createSecureContext, TLSSocket } from "node:tls";
import { systemClock } from "#runtime/clock.ts";

export interface ReceivedMail {
  readonly from: string;
  readonly to: readonly string[];
  /** Headers and body as received. */
  readonly text: string;
  readonly encrypted: boolean;
  readonly user?: string;
}

/** `END` is the end of a mail's data. */
export type SmtpStep = "GREETING" | "EHLO" | "STARTTLS" | "AUTH" | "MAIL" | "RCPT" | "DATA" | "END";

export interface SmtpServer extends AsyncDisposable {
  readonly port: number;
  readonly mails: readonly ReceivedMail[];
  /** Reply that rejects recipients, such as `550 no such mailbox`; "" accepts them. */
  refusesRecipients: string;
  /** If true, the server records each complete mail but closes the connection without replying. */
  dropsAnswers: boolean;
  /** Delay before each reply. */
  delayMs: number;
  /** Resolves with the first matching mail. */
  mail(fits?: (mail: ReceivedMail) => boolean): Promise<ReceivedMail>;
}

interface SmtpOptions {
  /** The address to listen on; loopback by default. */
  readonly host?: string;
  /** Key and certificate chain, as PEM. */
  readonly tls?: { readonly key: string; readonly chain: string };
  /** Uses implicit TLS, as on port 465. */
  readonly isEncrypted?: boolean;
  /** Required credentials, as `user:password`. */
  readonly account?: string;
  /** Returns the reply that refuses a step, or undefined to accept it. */
  readonly refuse?: (step: SmtpStep, to: string) => string | undefined;
}

interface Letter {
  from: string;
  to: string[];
  text: string | undefined;
}

const wrapInTls = (socket: Socket, { key, chain }: NonNullable<SmtpOptions["tls"]>): TLSSocket =>
  new TLSSocket(socket, { isServer: true, secureContext: createSecureContext({ key, cert: chain }) });

export async function startSmtpServer({
  host = "127.0.0.1",
  tls,
  isEncrypted = false,
  account,
  refuse,
}: SmtpOptions = {}): Promise<SmtpServer> {
  const mails: ReceivedMail[] = [];
  const waiting = new Set<() => void>();
  const sockets = new Set<Socket>();
  const state = { refusesRecipients: "", dropsAnswers: false, delayMs: 0 };

  const serve = (socket: Socket, isSafe: boolean): void => {
    let letter: Letter = { from: "", to: [], text: undefined };
    let read: string = "";
    let user: string | undefined;
    const say = (line: string): void => {
      if (state.delayMs === 0) socket.write(`${line}\r\n`);
      else void systemClock.sleep(state.delayMs).then(() => socket.writable && socket.write(`${line}\r\n`));
    };
    const refuses = (step: SmtpStep, to = ""): boolean => {
      const reply = refuse?.(step, to);
      if (reply === undefined) return false;
      letter = { from: "", to: [], text: undefined };
      say(reply);
      if (reply.startsWith("421")) socket.end();
      return true;
    };
    const keep = (): void => {
      if (refuses("END", letter.to[0])) return;
      mails.push({
        ...letter,
        text: letter.text ?? "",
        encrypted: isSafe,
        ...(user === undefined ? {} : { user }),
      });
      letter = { from: "", to: [], text: undefined };
      if (state.dropsAnswers) socket.destroy();
      else say("250 kept");
      for (const listener of waiting) listener();
    };
    const line = (text: string): void => {
      if (letter.text !== undefined)
        return text === "." ? keep() : void (letter.text += `${text.replace(/^\./, "")}\n`);
      const [, verb = "", rest = ""] = /^(\w+) ?(.*)$/.exec(text) ?? [];
      switch (verb.toUpperCase()) {
        case "HELO":
        case "EHLO": {
          if (refuses("EHLO")) return;
          const can = [
            ...(tls && !isSafe ? ["STARTTLS"] : []),
            ...(account ? ["AUTH PLAIN"] : []),
            "8BITMIME",
          ];
          for (const [i, each] of can.entries()) say(`250${i === can.length - 1 ? " " : "-"}${each}`);
          return;
        }
        case "STARTTLS":
          if (refuses("STARTTLS")) return;
          if (!tls) return say("502 5.5.1 not here");
          say("220 go on");
          socket.removeAllListeners("data");
          return serve(wrapInTls(socket, tls), true);
        case "AUTH": {
          if (refuses("AUTH")) return;
          const [, name = "", password = ""] = Buffer.from(rest.split(" ")[1] ?? "", "base64")
            .toString()
            .split("\0");
          if (`${name}:${password}` !== account) return say("535 5.7.8 wrong account or password");
          user = name;
          return say("235 welcome");
        }
        case "MAIL":
          if (refuses("MAIL")) return;
          if (account && user === undefined) return say("530 5.7.0 sign in first");
          letter.from = /<(.*)>/.exec(rest)?.[1] ?? "";
          return say("250 ok");
        case "RCPT":
          if (refuses("RCPT", /<(.*)>/.exec(rest)?.[1])) return;
          if (state.refusesRecipients !== "") return say(state.refusesRecipients);
          letter.to.push(/<(.*)>/.exec(rest)?.[1] ?? "");
          return say("250 ok");
        case "DATA":
          if (refuses("DATA", letter.to[0])) return;
          letter.text = "";
          return say("354 go on");
        case "QUIT":
          say("221 bye");
          return void socket.end();
        default:
          return say("250 ok");
      }
    };
    socket.on("error", () => undefined);
    socket.on("data", (chunk: Buffer) => {
      const lines = (read + chunk.toString()).split("\r\n");
      read = lines.pop() ?? "";
      for (const each of lines) line(each);
    });
  };

  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket);
    const client = tls && isEncrypted ? wrapInTls(socket, tls) : socket;
    serve(client, client !== socket);
    client.write(`${refuse?.("GREETING", "") ?? "220 a mail server for tests"}\r\n`);
  }).listen(0, host);
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    mails,
    get refusesRecipients() {
      return state.refusesRecipients;
    },
    set refusesRecipients(reply) {
      state.refusesRecipients = reply;
    },
    get dropsAnswers() {
      return state.dropsAnswers;
    },
    set dropsAnswers(drops) {
      state.dropsAnswers = drops;
    },
    get delayMs() {
      return state.delayMs;
    },
    set delayMs(ms) {
      state.delayMs = ms;
    },
    mail: (fits = () => true) =>
      new Promise((resolve) => {
        const look = (): void => {
          const found = mails.find(fits);
          if (!found) return;
          waiting.delete(look);
          resolve(found);
        };
        waiting.add(look);
        look();
      }),
    [Symbol.asyncDispose]: async () => {
      for (const socket of sockets) socket.destroy();
      server.close();
      await once(server, "close");
    },
  };
}
