// Verifies a mail's sender with DMARC: the sender's domain must have signed the mail (DKIM) or authorised the
// sending server (SPF).
import { Readable } from "node:stream";
import { domainToASCII } from "node:url";
import type { DKIMResult } from "mailauth";
import type { Clock } from "#runtime/clock.ts";
import { inSlices } from "#runtime/event-loop.ts";
import { fieldValues, splitHeaders } from "./mime-parts.ts";
import type { MailHeader, MailOrigin } from "./received-mail.ts";

/**
 * Whether a mail's sender address is verified ("proven"), only claimed ("named"), or cannot be checked now
 * because DNS is not responding ("unknown").
 */
export type SenderProof = "proven" | "named" | "unknown";

/** A DNS resolver with the signature of `dns.promises.resolve`. */
export type MailResolver = (name: string, type: string) => Promise<string[][] | string[]>;

/** The time for all questions to name servers about one mail. */
const dnsTimeoutMs = 10_000;
/** Each signature may need its own pass over the body. Real mail has up to four (RFC 6376, 6.1 allows a limit). */
const maxSignatures = 10;
const maxSignatureLength = 4 * 1024;

/** Says whether verifying a mail's signatures would cost more than that of any real mail. */
function isCostlyToVerify(lines: readonly string[]): boolean {
  const signatures = fieldValues(lines, "dkim-signature");
  return signatures.length > maxSignatures || signatures.some(({ length }) => length > maxSignatureLength);
}

/** The fields that decide who pays, how the body is read, and whether a mail is new. */
const decidingFields = ["subject", "content-type", "content-transfer-encoding", "message-id"];

/**
 * Says whether a signature covers all that decides what is printed and who pays. Otherwise somebody who got a
 * signed mail could send it on with a document appended (the tag `l=`), or with a field put before the signed
 * one. Many servers sign no field of these but the subject.
 */
const coversWholeMail = ({ status, signingHeaders }: DKIMResult, lines: readonly string[]): boolean =>
  !status.underSized &&
  decidingFields.every((name) => fieldValues(lines, name).length <= 1) &&
  fieldValues(signingHeaders?.headers ?? [], "subject").length === fieldValues(lines, "subject").length;

const domainOf = (address: string): string => domainToASCII(address.slice(address.lastIndexOf("@") + 1));

interface ProofParts {
  readonly resolver: MailResolver;
  readonly clock: Pick<Clock, "after">;
}

export async function verifyMailSender(
  raw: Buffer,
  { from }: Pick<MailHeader, "from">,
  origin: MailOrigin | undefined,
  { resolver, clock }: ProofParts,
): Promise<SenderProof> {
  const lines = splitHeaders(raw)?.lines;
  // Without exactly one author nothing is proven, since one author could sign while another is displayed.
  if (from === undefined || !lines || isCostlyToVerify(lines)) return "named";
  let hasDnsFailed = false;
  let timeout: Promise<never> | undefined;
  let cancelTimeout = (): void => undefined;
  const resolveWithTimeout: MailResolver = async (name, type) => {
    timeout ??= new Promise((_, reject) => {
      cancelTimeout = clock.after(dnsTimeoutMs, () => reject(dnsTimeoutError()));
    });
    try {
      return await Promise.race([timeout, resolver(name, type)]);
    } catch (error) {
      hasDnsFailed ||= !/^(?:ENODATA|ENOTFOUND|NXDOMAIN)$/.test(String((error as { code?: string }).code));
      throw error;
    }
  };
  const { authenticate } = await import("mailauth");
  const { dkim, dmarc } = await authenticate(Readable.from(inSlices(raw)), {
    ...(origin ? { ip: origin.address, helo: origin.hello, sender: origin.returnPath } : {}),
    mta: "quoin",
    resolver: resolveWithTimeout,
    disableArc: true,
    disableBimi: true,
  }).finally(() => cancelTimeout());
  // The library reads the From field anew, and its parser may be of another version than the one that found `from`.
  if (dkim.headerFrom.some((author) => domainOf(author) !== domainOf(from))) return "named";
  const result = dmarc ? dmarc.status.result : "none";
  const isSigned = dkim.results.some(
    (signature) =>
      signature.status.result === "pass" && signature.status.aligned && coversWholeMail(signature, lines),
  );
  if (dmarc && result === "pass" && (isSigned || dmarc.alignment?.spf.result)) return "proven";
  // Accept an aligned DKIM signature from domains that have no DMARC policy.
  if (result === "none" && isSigned && !hasDnsFailed) return "proven";
  return hasDnsFailed ? "unknown" : "named";
}

const dnsTimeoutError = (): Error =>
  Object.assign(new Error("the name server does not answer"), { code: "ETIMEOUT" });
