// Findings about the machine and its services: programs, settings, clock, mail and certificate.
import type { Core } from "../../../core.ts";
import { acmeSentence, covers } from "../../network/index.ts";
import { formatDate } from "../../../words/format.ts";
import type { Language } from "../../../words/say.ts";
import type { BoxStatus } from "../status.ts";
import type { SystemContext } from "../service.ts";
import { type FindingFacts, install } from "./finding.ts";

/** Fill of the spool from which it is reported: an administrator has time to act before documents are refused. */
const spoolFullPercent = 90;

/** The keeper takes a thousand every 20 ms: this many waiting means that it cannot follow, whatever a busy morning left. */
const mostRowsBehind = 2_000;

/** Warning time before a certificate ends: an issuer wants a week or two. */
const certificateEndsMs = 30 * 24 * 60 * 60_000;

export function* mail({ mailer }: Core): Iterable<FindingFacts> {
  const n = mailer.pending().filter(({ failedAt }) => failedAt !== undefined).length;
  if (n > 0) yield { level: "advice", code: "mail-failed", facts: { n } };
  const servers = mailer.servers();
  // A single one is known by the mails that wait.
  for (const { server, failure } of servers.length > 1 ? servers : [])
    if (failure) yield { level: "advice", code: "mail-server", subject: server, facts: { server } };
}

export function* settings({ settings: { undone, waits } }: Core): Iterable<FindingFacts> {
  if (undone !== undefined) yield { level: "needs", code: "settings-undone", facts: { problem: undone } };
  if (waits) yield { level: "advice", code: "settings-wait" };
}

/** Reports a clock that is not trusted. It holds nothing up until a period is due; one that was set is looked at before that. */
export function* clock({ clock: trust }: BoxStatus): Iterable<FindingFacts> {
  if (!trust.trusted) yield { level: trust.why === "unset" ? "advice" : "needs", code: `time-${trust.why}` };
}

export function* machine(status: BoxStatus): Iterable<FindingFacts> {
  const { spool, books } = status;
  const percent = spool.most === 0 ? 0 : Math.round((spool.bytes * 100) / spool.most);
  if (percent >= spoolFullPercent) yield { level: "needs", code: "spool-full", facts: { percent } };
  if (books.problem !== undefined)
    yield { level: "needs", code: "books-stopped", facts: { problem: books.problem, rows: books.behind } };
  else if (books.behind >= mostRowsBehind)
    yield { level: "needs", code: "books-behind", facts: { rows: books.behind } };
  if (status.engines.length === 0)
    yield { level: "needs", code: "no-engine", command: install("poppler-utils") };
  else if (!status.engines.includes("poppler"))
    yield { level: "advice", code: "no-poppler", command: install("poppler-utils") };
  if (status.sandbox === "none")
    yield { level: "advice", code: "sandbox-none", command: install("util-linux") };
  if (status.sandbox === "limits")
    yield { level: "advice", code: "sandbox-limits", command: "sysctl kernel.unprivileged_userns_clone=1" };
  if (status.ipps === undefined || status.https === undefined) yield { level: "advice", code: "no-tls" };
}

/** The box's own renews itself; one that is ordered says so where it cannot be. */
export function* certificate(
  { certificates, clock }: SystemContext,
  language: Language,
): Iterable<FindingFacts> {
  const { source, inForce, acme, names, lost } = certificates.state();
  if (lost) yield { level: "needs", code: "certificate-lost" };
  if (acme?.problem)
    yield {
      level: "needs",
      code: "certificate-order",
      facts: { sentence: acmeSentence(language, acme.problem) },
    };
  if (!inForce || source === "own") return;
  const facts = {
    name: inForce.names[0] ?? inForce.subject,
    issuer: inForce.issuer,
    at: formatDate(language, inForce.until),
  };
  const left = inForce.until - clock.now();
  if (left <= 0) yield { level: "needs", code: "certificate-ended", facts };
  else if (left < certificateEndsMs && source === "uploaded")
    yield { level: "needs", code: "certificate-ends", facts };
  if (source === "uploaded" && inForce.end === "open")
    yield { level: "advice", code: "certificate-open", facts };
  const missing = names.filter((name) => !covers(inForce.names, name));
  if (missing.length > 0)
    yield { level: "advice", code: "certificate-names", facts: { names: missing.join(", ") } };
}
