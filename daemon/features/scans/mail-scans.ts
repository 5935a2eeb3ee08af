// Tells scans from documents to print among received mail: by the network address that a scanner sends from, or its proven mail address.
import type { ScanId } from "../../domain/ids.ts";
import type { Scanner } from "../../domain/scan.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { MailOrigin, ReceivedMail } from "../../runtime/mail/received/received-mail.ts";
import type { MailOutcome } from "../../runtime/mail/received/smtp-listener.ts";
import type { SenderProof } from "../../runtime/mail/received/sender-proof.ts";
import type { ScansContext } from "./service.ts";

/** `proof` is asked for only where the mail bears a scanner's address. "forged": it bears one, and comes from elsewhere. */
export async function scannerOf(
  { accounting, scans }: ScansContext,
  { from }: ReceivedMail,
  origin: MailOrigin | undefined,
  proof: () => Promise<SenderProof>,
): Promise<Scanner | "forged" | "unknown" | undefined> {
  const near = origin && (await scans.scannerAt(origin.address.replace(/^::ffff:/, "")));
  if (near) return near;
  const named = accounting
    .query({ name: "scanning" })
    .scanners.find(({ mail }) => mail !== undefined && mail.toLowerCase() === from);
  if (!named) return undefined;
  const proven = await proof();
  return proven === "proven" ? named : proven === "unknown" ? "unknown" : "forged";
}

/** Takes each attachment as a scan. `later`: one of them did not fit, and all come once more: none is kept, or it would be here twice. */
export async function takeMailedScans(
  { scans, log }: ScansContext,
  { documents }: ReceivedMail,
  scanner: Scanner,
): Promise<MailOutcome> {
  const kept: ScanId[] = [];
  for (const { title, content } of documents) {
    const document = async function* (): AsyncGenerator<Uint8Array> {
      yield content;
    };
    const taken = await scans.take({
      scanner: scanner.name,
      ...(title === "" ? {} : { name: title }),
      document: document(),
    });
    if (!isRefusal(taken)) kept.push(taken.id);
    else if (taken.refused !== "document-empty") {
      log.warn("a mailed scan was not taken", { scanner: scanner.name, refused: taken.refused });
      for (const id of kept) await scans.remove(id);
      return "later";
    }
  }
  return "done";
}
