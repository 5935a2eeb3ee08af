// Recognises a received mail that is a scan rather than a document to print. A mail is a scan if it comes
// from a scanner's network address, or from a scanner's mail address and the sender is verified.
import type { ScanId } from "../../domain/ids.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { Scanner } from "../../domain/jobs/scan.ts";
import type { SenderProof } from "../../runtime/mail/received/dmarc-check.ts";
import type { MailOrigin, ReceivedMail } from "../../runtime/mail/received/received-mail.ts";
import type { MailOutcome } from "../../runtime/mail/received/smtp-listener.ts";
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
  const byNetworkAddress = origin && (await scans.scannerAt(origin.address.replace(/^::ffff:/, "")));
  if (byNetworkAddress) return byNetworkAddress;
  const byMailAddress = accounting
    .query({ name: "scanning" })
    .scanners.find(({ mail }) => mail !== undefined && mail.toLowerCase() === from);
  if (!byMailAddress) return undefined;
  const verdict = await proof();
  return verdict === "proven" ? byMailAddress : verdict === "unknown" ? "unknown" : "forged";
}

/**
 * Stores each attachment as a scan. If one is refused, removes those already stored, so that a retry creates
 * no duplicates. A scan that is too large is refused for good.
 */
export async function takeMailedScans(
  { scans, log }: ScansContext,
  { documents, unread }: ReceivedMail,
  scanner: Scanner,
): Promise<MailOutcome> {
  if (documents.length === 0 && unread.length > 0) return "unreadable";
  const storedIds: ScanId[] = [];
  for (const { title, content } of documents) {
    const document = async function* (): AsyncGenerator<Uint8Array> {
      yield content;
    };
    const outcome = await scans.take({
      scanner: scanner.name,
      ...(title === "" ? {} : { name: title }),
      document: document(),
    });
    if (!isRefusal(outcome)) storedIds.push(outcome.id);
    else if (outcome.refused !== "document-empty") {
      log.warn("a mailed scan was not taken", { scanner: scanner.name, refused: outcome.refused });
      for (const id of storedIds) await scans.remove(id);
      return outcome.refused === "document-too-large" ? "too-large" : "later";
    }
  }
  return "done";
}
