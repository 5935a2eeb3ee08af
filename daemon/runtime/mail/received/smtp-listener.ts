// An SMTP server that accepts mail for the mail-to-print address. Mail to any other address is accepted only
// from a scanner: as a scan for people of the site, or as an Internet fax.

import { once } from "node:events";
import type { AddressInfo } from "node:net";
import type { Listen } from "#config/index.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Tls } from "#runtime/network/tls.ts";
import type { MailOrigin } from "./received-mail.ts";
import { maxClients, SmtpClients } from "./smtp-clients.ts";
import { useCertificates } from "./smtp-tls.ts";

/**
 * The size limit for an incoming mail, in line with the 10 to 50 MB that mail servers accept. If a mail is
 * larger, the person who sent it is notified by their own mail server.
 */
export const maxMailBytes = 50 * 1024 * 1024;
const idleMs = 60_000;

/** "later" is a temporary failure, so the mail is retried. The other failures are final. */
export type MailOutcome = "done" | "later" | "unreadable" | "too-large";

/** The SMTP error reply for each outcome. Scanners show these on their panel or in their report. */
const replies = {
  later: [451, "4.3.0 try again later"],
  // Not final, so that a mail server tries the domain's next host, and otherwise keeps the mail.
  "not-main-box": [451, "4.3.2 only a main box takes this mail"],
  "no-sender": [550, "5.7.1 sign in at the terminal, and send the fax from your own e-mail address"],
  "no-right": [550, "5.7.1 you may not send Internet faxes here"],
  "no-tiff": [554, "5.6.1 an Internet fax is one TIFF file"],
  unreadable: [
    554,
    "5.6.0 the mail cannot be read: it is damaged, or has too many parts or lines, or too long a line",
  ],
  "too-large": [552, "5.3.4 the mail is too large"],
} as const;

/** The outcome of an Internet fax: accepted, or the reason for refusing it. */
export type FaxOutcome = "done" | keyof typeof replies;

/** Handles scanners' mail to other addresses. `address` is the network address of the SMTP client. */
export interface ScannerGateway {
  /** How many recipients a mail may have that goes to these; 0 if it is refused. */
  maxRecipients(address: string, to: readonly string[]): Promise<number>;
  take(raw: Buffer, address: string, to: readonly string[]): Promise<FaxOutcome>;
}

export interface SmtpListenerParts {
  /** Returns the mail-to-print address. Called for each mail. */
  readonly address: () => string | undefined;
  readonly take: (raw: Buffer, origin: MailOrigin) => Promise<MailOutcome | "not-main-box">;
  /** Without a gateway, mail to other addresses is always refused. */
  readonly scanners?: ScannerGateway;
  /** The certificate for STARTTLS. Without it, STARTTLS is not offered. */
  readonly tls?: Tls | undefined;
  /** Whether clients use TLS from the first byte (RFC 8314), with the same certificate. */
  readonly startsWithTls?: boolean;
  /** Says whether a client may send a mail over its connection, which may lack TLS. */
  readonly admits: (address: string, isEncrypted: boolean) => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

const smtpError = (code: number, text: string): Error =>
  Object.assign(new Error(text), { responseCode: code });
const smtpErrorFor = (outcome: keyof typeof replies): Error =>
  smtpError(replies[outcome][0], replies[outcome][1]);

export async function startSmtpListener(
  { host, port }: Listen,
  { address, take, scanners, tls, startsWithTls = false, admits, clock, log }: SmtpListenerParts,
): Promise<{ readonly port: number; close(): Promise<void> }> {
  const { SMTPServer } = await import("smtp-server");
  const listOthers = (recipients: readonly { readonly address: string }[]): readonly string[] =>
    recipients.map((to) => to.address).filter((to) => to.toLowerCase() !== address()?.toLowerCase());
  const clients = new SmtpClients(clock);
  const server = new SMTPServer({
    banner: "Quoin",
    secure: startsWithTls,
    size: maxMailBytes,
    maxClients,
    socketTimeout: idleMs,
    logger: false,
    disableReverseLookup: true,
    disabledCommands: tls ? ["AUTH"] : ["AUTH", "STARTTLS"],
    onConnect: (session, callback) =>
      callback(clients.paceOf(session) ? null : smtpError(421, "4.7.0 too many connections")),
    // The refusal is temporary, so that a relay keeps the mail until an administrator has allowed that relay.
    onMailFrom: (_from, { remoteAddress, secure }, callback) =>
      callback(
        admits(remoteAddress, secure) ? null : smtpError(451, "4.7.0 must issue a STARTTLS command first"),
      ),
    onRcptTo: (to, { remoteAddress, envelope }, callback) => {
      const checkRecipient = async (): Promise<Error | null> => {
        const others = listOthers([...envelope.rcptTo, to]);
        if (others.length === 0) return null;
        const most = await scanners?.maxRecipients(remoteAddress, others);
        if (!most) return smtpError(550, "5.1.1 nobody here has this address");
        // After a 452 reply, the client sends further mails to the other recipients (RFC 5321, 4.5.3.1.10).
        return envelope.rcptTo.length < most ? null : smtpError(452, "4.5.3 too many recipients");
      };
      checkRecipient().then(callback, () => callback(smtpErrorFor("later")));
    },
    onData: (stream, session, reply) => {
      const callback = (error: Error | null): void => {
        clients.paceOf(session)?.wait();
        reply(error);
      };
      const chunks: Buffer[] = [];
      let bytes = 0;
      stream.on("data", (chunk: Buffer) => {
        const pace = clients.paceOf(session);
        pace?.stop(chunk.length);
        pace?.wait();
        bytes += chunk.length;
        if (bytes <= maxMailBytes) chunks.push(chunk);
        else chunks.length = 0;
      });
      stream.on("end", () => {
        clients.paceOf(session)?.stop();
        if (bytes > maxMailBytes) return callback(smtpErrorFor("too-large"));
        const { remoteAddress, hostNameAppearsAs, envelope } = session;
        const returnPath = envelope.mailFrom ? envelope.mailFrom.address : "";
        const raw = Buffer.concat(chunks);
        const others = listOthers(envelope.rcptTo);
        const origin = { address: remoteAddress, hello: String(hostNameAppearsAs || ""), returnPath };
        (others.length > 0 && scanners ? scanners.take(raw, remoteAddress, others) : take(raw, origin)).then(
          (outcome) => callback(outcome === "done" ? null : smtpErrorFor(outcome)),
          (error: unknown) => {
            log.error("a mail could not be taken", { error });
            callback(smtpErrorFor("later"));
          },
        );
      });
    },
  });
  server.server.prependListener("connection", (socket) => clients.add(socket));
  server.on("error", (error) => log.info("a mail connection failed", { error }));
  if (tls) useCertificates(server, { tls, clock });
  server.listen(port, host);
  await once(server.server, "listening");
  return {
    port: (server.server.address() as AddressInfo).port,
    close: () => new Promise((resolve) => server.close(() => resolve())),
  };
}
