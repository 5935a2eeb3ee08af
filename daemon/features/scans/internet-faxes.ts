// Accepts Internet faxes (ITU-T T.37): TIFF files that a scanner mails through this box to any address other
// than the mail-to-print address.
//
// A fax is charged even if the mail server rejects it. The box never learns whether a fax arrived.
import { suspensionOf } from "#domain/people/suspension.ts";
import { isRefusal } from "#domain/refusal.ts";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import type { ReceivedDocument } from "#runtime/mail/received/mail-documents.ts";
import type { ReceivedMail } from "#runtime/mail/received/received-mail.ts";
import type { FaxOutcome } from "#runtime/mail/received/smtp-listener.ts";
import type { ScannerMail } from "./mailed-scans.ts";
import { edgesOf } from "./scan-receiving.ts";
import { maySendFaxes } from "./scanners.ts";
import type { ScansContext } from "./service.ts";

/** Returns a mail's only file, if that is a TIFF. */
export function findFaxFile({ documents: [file, another] }: ReceivedMail): ReceivedDocument | undefined {
  return file && !another && sniffFormat(file.content) === "image/tiff" ? file : undefined;
}

/**
 * Accepts one fax. A refusal is returned to the scanner at once, while the user is still there, and nothing
 * is stored or charged.
 */
export async function acceptFax(
  { accounting, scans, clock }: ScansContext,
  { scanner, mail, clues }: ScannerMail,
  faxTo: string,
): Promise<FaxOutcome> {
  const fax = findFaxFile(mail);
  const verdict = scans.evidence.judge(scanner, { ...clues, to: [], edges: fax && edgesOf(fax.content) });
  // A fax cannot wait for a claim. Only a session counts, so a typed sender's address lends nobody's right to fax.
  const owner = verdict.doubt === "several" ? verdict.claimants?.[0] : undefined;
  if (owner === undefined) return "no-sender";
  const suspension = suspensionOf(accounting.query({ name: "user", id: owner }), clock.now());
  if (suspension || !maySendFaxes(accounting, owner, scanner)) return "no-right";
  if (!fax) return "no-tiff";
  if (fax.content.length > accounting.query({ name: "scanning" }).mailBytes) return "too-large";
  const outcome = await scans.take({
    scanner,
    name: fax.title || "Fax",
    document: [fax.content],
    verdict: { owner, near: verdict.near ?? [] },
    faxTo,
  });
  return !isRefusal(outcome) ? "done" : outcome.refused === "document-too-large" ? "too-large" : "later";
}
