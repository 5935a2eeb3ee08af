// Judges whether a mail is from whom it says, by DMARC: its domain signed it, or sent it from a server that may.
import type { Clock } from "../../clock.ts";
import type { MailOrigin, ReceivedMail } from "./received-mail.ts";

/** `named`: it bears a name, and that is all. `unknown`: name servers do not answer now. */
export type SenderProof = "proven" | "named" | "unknown";

/** Answers as `dns.promises.resolve`. */
export type MailResolver = (name: string, type: string) => Promise<string[][] | string[]>;

const patienceMs = 10_000;

interface ProofParts {
  readonly resolver: MailResolver;
  readonly clock: Pick<Clock, "sleep">;
}

export async function proofOf(
  raw: Buffer,
  { from }: Pick<ReceivedMail, "from">,
  origin: MailOrigin | undefined,
  { resolver, clock }: ProofParts,
): Promise<SenderProof> {
  // One of two authors may have signed, and the other be shown.
  if (from === undefined) return "named";
  let isAway = false;
  const bounded: MailResolver = async (name, type) => {
    try {
      return await Promise.race([
        resolver(name, type),
        clock.sleep(patienceMs).then(() => Promise.reject(away())),
      ]);
    } catch (error) {
      isAway ||= !/^(?:ENODATA|ENOTFOUND|NXDOMAIN)$/.test(String((error as { code?: string }).code));
      throw error;
    }
  };
  const { authenticate } = await import("mailauth");
  const { dkim, dmarc } = await authenticate(raw, {
    ...(origin ? { ip: origin.address, helo: origin.hello, sender: origin.returnPath } : {}),
    mta: "quoin",
    resolver: bounded,
    disableBimi: true,
  });
  const result = dmarc ? dmarc.status.result : "none";
  if (result === "pass") return "proven";
  // Domains without a policy sign their mail all the same.
  const isSigned = dkim.results.some(({ status }) => status.result === "pass" && Boolean(status.aligned));
  if (result === "none" && isSigned && !isAway) return "proven";
  return isAway ? "unknown" : "named";
}

const away = (): Error => Object.assign(new Error("the name server does not answer"), { code: "ETIMEOUT" });
