// Takes Internet faxes (ITU-T T.37): TIFF files that a scanner mails through this box to other addresses than that for documents.
import { isRefusal } from "../../domain/refusal.ts";
import type { Scanner } from "../../domain/scan.ts";
import { readMail } from "../../runtime/mail/received/received-mail.ts";
import type { FaxGateway, FaxOutcome } from "../../runtime/mail/received/smtp-listener.ts";
import { sniff } from "../../printing/documents/sniff.ts";
import { maySendFaxes } from "./scanners.ts";
import type { ScansContext } from "./service.ts";

/** Gateway for the scanners that are set up for Internet faxes. */
export const faxGateway = (deps: ScansContext): FaxGateway => ({
  serves: async (address) => (await faxScannerAt(deps, address)) !== undefined,
  take: (raw, address, to) => takeFax(deps, raw, address, to),
});

async function faxScannerAt({ scans, mailer }: ScansContext, address: string): Promise<Scanner | undefined> {
  const scanner = await scans.scannerAt(address.replace(/^::ffff:/, ""));
  return scanner?.ifax && mailer.isSetUp ? scanner : undefined;
}

/** Takes one fax. A refusal reaches the scanner while its user is still there: nothing is kept or charged. */
async function takeFax(deps: ScansContext, raw: Buffer, address: string, faxTo: string): Promise<FaxOutcome> {
  const { accounting, scans } = deps;
  const scanner = await faxScannerAt(deps, address);
  if (!scanner) return "later";
  const [owner, another] = scans.usersAt(scanner.name);
  if (owner === undefined || another !== undefined) return "no-sender";
  if (!maySendFaxes(accounting, owner, scanner.name)) return "no-right";
  const [fax, more] = (await readMail(raw)).documents;
  if (!fax || more || sniff(fax.content) !== "image/tiff") return "no-tiff";
  if (fax.content.length > accounting.query({ name: "scanning" }).mailBytes) return "too-large";
  const document = async function* (): AsyncGenerator<Uint8Array> {
    yield fax.content;
  };
  const taken = await scans.take({
    scanner: scanner.name,
    name: fax.title || "Fax",
    document: document(),
    owner,
    faxTo,
  });
  return !isRefusal(taken) ? "done" : taken.refused === "document-too-large" ? "too-large" : "later";
}
