// Accepts Internet faxes (ITU-T T.37): TIFF files that a scanner mails through this box to any address other
// than the mail-to-print address.
import { isRefusal } from "../../domain/refusal.ts";
import type { Scanner } from "../../domain/jobs/scan.ts";
import { sniffFormat } from "../../printing/documents/format-detection.ts";
import { parseReceivedMail } from "../../runtime/mail/received/received-mail.ts";
import type { FaxGateway, FaxOutcome } from "../../runtime/mail/received/smtp-listener.ts";
import { maySendFaxes } from "./scanners.ts";
import type { ScansContext } from "./service.ts";

/** Creates the gateway that accepts Internet faxes from the scanners that are set up to send them. */
export const createFaxGateway = (context: ScansContext): FaxGateway => ({
  serves: async (address) => (await findFaxScanner(context, address)) !== undefined,
  take: (raw, address, to) => acceptFax(context, raw, address, to),
});

async function findFaxScanner(
  { scans, mailer }: ScansContext,
  address: string,
): Promise<Scanner | undefined> {
  const scanner = await scans.scannerAt(address.replace(/^::ffff:/, ""));
  return scanner?.ifax && mailer.isSetUp ? scanner : undefined;
}

/**
 * Accepts one fax. A refusal is returned to the scanner at once, while the user is still there, and nothing
 * is stored or charged.
 */
async function acceptFax(
  context: ScansContext,
  raw: Buffer,
  address: string,
  faxTo: string,
): Promise<FaxOutcome> {
  const { accounting, scans } = context;
  const scanner = await findFaxScanner(context, address);
  if (!scanner) return "later";
  const [owner, otherUser] = scans.usersAt(scanner.name);
  if (owner === undefined || otherUser !== undefined) return "no-sender";
  if (!maySendFaxes(accounting, owner, scanner.name)) return "no-right";
  const mail = await parseReceivedMail(raw);
  if (!mail) return "unreadable";
  const [fax, extraDocument] = mail.documents;
  if (!fax || extraDocument || sniffFormat(fax.content) !== "image/tiff") return "no-tiff";
  if (fax.content.length > accounting.query({ name: "scanning" }).mailBytes) return "too-large";
  const document = async function* (): AsyncGenerator<Uint8Array> {
    yield fax.content;
  };
  const outcome = await scans.take({
    scanner: scanner.name,
    name: fax.title || "Fax",
    document: document(),
    owner,
    faxTo,
  });
  return !isRefusal(outcome) ? "done" : outcome.refused === "document-too-large" ? "too-large" : "later";
}
