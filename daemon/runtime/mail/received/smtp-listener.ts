// Receives mail by SMTP for the one address to which people send documents. Mail to other addresses is taken only as an Internet fax
// of a scanner that is set up for it.
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import type { Listen } from "../../../../config/index.ts";
import type { Tls } from "../../tls.ts";
import { defined } from "../../../domain/defined.ts";
import type { Log } from "../../log.ts";
import type { MailOrigin } from "./received-mail.ts";

/** Mail servers take 10 to 50 MB; the sender's own server says so to them. */
export const mostMailBytes = 50 * 1024 * 1024;
const mostClients = 20;
const idleMs = 60_000;

/** `later`: the sender's server tries again. */
export type MailOutcome = "done" | "later";

/** Replies that refuse a mail, by outcome: a scanner shows them on its panel or in its report. */
const replies = {
  later: [451, "4.3.0 try again later"],
  "no-sender": [550, "5.7.1 sign in at the terminal, and send the fax a minute after the person before you"],
  "no-right": [550, "5.7.1 you may not send Internet faxes here"],
  "no-tiff": [554, "5.6.1 an Internet fax is one TIFF file"],
  "too-large": [552, "5.3.4 the mail is too large"],
} as const;

/** Outcome of an Internet fax: taken, or the reason why not. */
export type FaxOutcome = "done" | keyof typeof replies;

/** Taker of Internet faxes. `address`: the network address of the client. */
export interface FaxGateway {
  serves(address: string): Promise<boolean>;
  take(raw: Buffer, address: string, to: string): Promise<FaxOutcome>;
}

export interface SmtpListenerParts {
  /** Address for documents, read at each mail. */
  readonly address: () => string | undefined;
  readonly take: (raw: Buffer, origin: MailOrigin) => Promise<MailOutcome>;
  /** Absent: mail to other addresses is refused from every client. */
  readonly faxes?: FaxGateway;
  /** Certificate for STARTTLS; undefined: it is not offered. */
  readonly tls?: Tls | undefined;
  /** Says whether mail without TLS is refused, read at each mail. */
  readonly onlyEncrypted: () => boolean;
  readonly log: Log;
}

const refusal = (code: number, text: string): Error => Object.assign(new Error(text), { responseCode: code });
const refusalOf = (outcome: keyof typeof replies): Error => refusal(replies[outcome][0], replies[outcome][1]);

export async function startSmtpListener(
  { host, port }: Listen,
  { address, take, faxes, tls, onlyEncrypted, log }: SmtpListenerParts,
): Promise<{ readonly port: number; close(): Promise<void> }> {
  const { SMTPServer } = await import("smtp-server");
  const isForDocuments = (to: { readonly address: string }): boolean =>
    to.address.toLowerCase() === address()?.toLowerCase();
  const server = new SMTPServer({
    banner: "Quoin",
    size: mostMailBytes,
    maxClients: mostClients,
    socketTimeout: idleMs,
    logger: false,
    disableReverseLookup: true,
    disabledCommands: tls ? ["AUTH"] : ["AUTH", "STARTTLS"],
    ...(tls ? { key: tls.key, cert: tls.cert, ...defined({ SNICallback: tls.SNICallback }) } : {}),
    onMailFrom: (_from, session, answer) =>
      answer(
        onlyEncrypted() && !session.secure ? refusal(530, "5.7.0 must issue a STARTTLS command first") : null,
      ),
    onRcptTo: (to, { remoteAddress, envelope }, answer) => {
      const judge = async (): Promise<Error | null> => {
        if (!isForDocuments(to) && !(await faxes?.serves(remoteAddress)))
          return refusal(550, "5.1.1 nobody here has this address");
        // Each recipient of a fax is judged and charged by itself: the client sends to the next one in another mail (RFC 5321, 4.5.3.1.10).
        const isAlone = envelope.rcptTo.length === 0 || [...envelope.rcptTo, to].every(isForDocuments);
        return isAlone ? null : refusal(452, "4.5.3 one recipient for each fax");
      };
      judge().then(answer, () => answer(refusalOf("later")));
    },
    onData: (stream, session, answer) => {
      const chunks: Buffer[] = [];
      let bytes = 0;
      stream.on("data", (chunk: Buffer) => {
        bytes += chunk.length;
        if (bytes <= mostMailBytes) chunks.push(chunk);
      });
      stream.on("end", () => {
        if (bytes > mostMailBytes) return answer(refusalOf("too-large"));
        const { remoteAddress, hostNameAppearsAs, envelope } = session;
        const returnPath = envelope.mailFrom ? envelope.mailFrom.address : "";
        const raw = Buffer.concat(chunks);
        const fax = envelope.rcptTo.find((to) => !isForDocuments(to));
        const origin = { address: remoteAddress, hello: String(hostNameAppearsAs || ""), returnPath };
        (fax && faxes ? faxes.take(raw, remoteAddress, fax.address) : take(raw, origin)).then(
          (outcome) => answer(outcome === "done" ? null : refusalOf(outcome)),
          (error: unknown) => {
            log.error("a mail could not be taken", { error });
            answer(refusalOf("later"));
          },
        );
      });
    },
  });
  server.on("error", (error) => log.info("a mail connection failed", { error }));
  // Its own list of certificates, since TLS begins within a connection.
  tls?.follow?.({ setSecureContext: ({ key, cert }) => server.updateSecureContext({ key, cert }) });
  server.listen(port, host);
  await once(server.server, "listening");
  return {
    port: (server.server.address() as AddressInfo).port,
    close: () => new Promise((resolve) => server.close(() => resolve())),
  };
}
