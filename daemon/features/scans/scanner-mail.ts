// Recognises a received mail that is a scan rather than a document to print. A mail is a scan if it comes
// from a scanner's network address, or from a scanner's mail address and the sender is verified.

import type { Scanner } from "#domain/jobs/scans/scan.ts";
import { maxScanRecipients } from "#domain/jobs/scans/scan-preferences.ts";
import type { SenderProof } from "#runtime/mail/received/dmarc-check.ts";
import {
  type MailOrigin,
  parseReceivedMail,
  type ReceivedMail,
} from "#runtime/mail/received/received-mail.ts";
import type { MailOutcome, ScannerGateway } from "#runtime/mail/received/smtp-listener.ts";
import { acceptFax, findFaxFile } from "./internet-faxes.ts";
import type { ScanClues } from "./scan-evidence.ts";
import { findSignInBox, listScanners, listUsersAt } from "./scanners.ts";
import type { ScansContext } from "./service.ts";

/**
 * Finds the scanner that sent a mail. If the sender's mail address is a scanner's, `proof` is called to
 * verify the sender, and "forged" is returned if that fails.
 */
export async function findSendingScanner(
  { accounting, scans }: ScansContext,
  { from }: ReceivedMail,
  origin: MailOrigin | undefined,
  proof: () => Promise<SenderProof>,
): Promise<Scanner | "forged" | "unknown" | undefined> {
  const byNetworkAddress = origin && (await findScannerAt(scans, origin.address));
  if (byNetworkAddress) return byNetworkAddress;
  const byMailAddress = accounting
    .query({ name: "scanning" })
    .scanners.find(({ mail }) => mail !== undefined && mail.toLowerCase() === from);
  if (!byMailAddress) return undefined;
  const verdict = await proof();
  return verdict === "proven" ? byMailAddress : verdict === "unknown" ? "unknown" : "forged";
}

export const findScannerAt = (scans: ScansContext["scans"], address: string): Promise<Scanner | undefined> =>
  scans.scannerAt(address.replace(/^::ffff:/, ""));

/** Takes a scanner's mail to the address for documents. */
export function takeMailedScans(
  context: ScansContext,
  { name }: Scanner,
  raw: Buffer,
  mail: ReceivedMail,
): Promise<MailOutcome> {
  return context.scans.mailed.take({ scanner: name, raw, mail, clues: readClues(context, mail, mail.to) });
}

/**
 * Says whether this box should leave a mailed scan in the shared mailbox. The box that knows who was at the
 * scanner takes it, unless that is an observer, which never reads the mailbox. All parts of a split scan must reach
 * the same box.
 */
export function isForAnotherBox(
  { accounting, box }: ScansContext,
  { name }: Scanner,
  { split }: ReceivedMail,
): boolean {
  const scanner = listScanners(accounting).find((each) => each.name === name);
  const readers = accounting
    .query({ name: "boxes" })
    .flatMap(({ id, removed, role }) => (removed || role === "observer" ? [] : id));
  const signInBox = scanner && findSignInBox(accounting, scanner, box);
  const taker = readers.find((id) => id === signInBox) ?? (split ? readers[0] : undefined);
  return (taker ?? box) !== box;
}

/** Creates the gateway for what scanners mail to other addresses: scans to people of the site, and faxes. */
export function createScannerGateway(context: ScansContext): ScannerGateway {
  const { accounting, scans, mailer, clock } = context;
  const isPerson = (address: string): boolean => listUsersAt(accounting, address, clock.now()).length > 0;
  const sendsFaxes = ({ ifax }: Scanner): boolean => ifax === true && mailer.isSetUp;
  return {
    async maxRecipients(address, to) {
      const scanner = await findScannerAt(scans, address);
      if (!scanner) return 0;
      if (to.every(isPerson)) return maxScanRecipients;
      // Each recipient of a fax is checked and charged separately.
      return sendsFaxes(scanner) ? 1 : 0;
    },
    async take(raw, address, to) {
      const scanner = await findScannerAt(scans, address);
      if (!scanner) return "later";
      const mail = await parseReceivedMail(raw);
      if (!mail) return "unreadable";
      const envelope = to.map((each) => each.toLowerCase());
      const sent = { scanner: scanner.name, raw, mail, clues: readClues(context, mail, envelope) };
      const [first = "", second] = to;
      const isFax = sendsFaxes(scanner) && !second && (!isPerson(first) || findFaxFile(mail));
      return isFax ? acceptFax(context, sent, first) : scans.mailed.take(sent);
    },
  };
}

function readClues(
  { config, clock }: ScansContext,
  { from, date }: ReceivedMail,
  to: readonly string[],
): ScanClues {
  const own = config.mailToPrint.address?.toLowerCase();
  return {
    arrivedAt: clock.now(),
    date,
    from: from === own ? undefined : from,
    to: to.filter((address) => address !== own),
  };
}
