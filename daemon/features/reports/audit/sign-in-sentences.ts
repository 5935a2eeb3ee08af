// Turns a security event of the log into a sentence in the reader's language.
import { type Actor, signerOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { nameAuthor, userNameOf } from "#http/person-names.ts";
import type { LogFileLine } from "#runtime/logs/log-line.ts";
import {
  type SecurityEventKind,
  securityEventKinds,
  securityProofs,
  securityWays,
} from "#runtime/logs/security-events.ts";
import { formatWhen } from "#words/format.ts";
import { findText } from "#words/keyword-texts.ts";
import { toFullLanguage } from "#words/languages.ts";
import { fill, type Language, say } from "#words/say.ts";
import type { AuditEntry } from "../routes/audit.ts";
import type { ReportsContext } from "../service.ts";

type Sources = Pick<ReportsContext, "accounting" | "zone" | "routes">;
type Facts = LogFileLine["facts"];

const isKind = (kind: string): kind is SecurityEventKind => Object.hasOwn(securityEventKinds, kind);

/** Explains a reason with its own text, or else with the sentence that the caller was answered with. */
function explainReason(reason: string, language: Language): string {
  const text = findText(
    language,
    `audit.why.${reason}`,
    `door.${reason}`,
    `refused.${reason}`,
    `panel.outcome.${reason}`,
  );
  return text === undefined || text.includes("{") ? reason : text;
}

/** Says what was asked for. The log has the name of the route, command or IPP operation. */
function describeRequest({ routes }: Sources, what: string, language: Language): string | undefined {
  const summary = routes[what]?.summary[toFullLanguage(language)];
  return (
    findText(language, `audit.what.${what}`, `locks.kind.${what}`) ?? summary?.split(/\. | ?[:;] | \(/)[0]
  );
}

function listDetails(sources: Sources, facts: Facts, language: Language): string[] {
  const { place, what, reason, until, count } = facts;
  const way = securityWays.find((each) => each === facts["way"]);
  const proof = securityProofs.find((each) => each === facts["proof"]);
  const how = [
    way && say(language, `audit.way.${way}`),
    place,
    proof && say(language, `audit.proof.${proof}`),
  ];
  return [
    count && say(language, "audit.times", { n: Number(count) }),
    how.filter(Boolean).join(" · "),
    what && describeRequest(sources, what, language),
    reason && explainReason(reason, language),
    until && say(language, "audit.until", { at: formatWhen(language, Number(until), sources.zone) }),
  ].flatMap((detail) => detail || []);
}

/** Returns who acted in a security event, if that is not the user whom it is about. */
export const findEventAuthor = ({ by, byUser }: LogFileLine["facts"]): Actor | undefined =>
  by === undefined ? undefined : signerOf({ by, ...defined({ byUser }) });

export function describeSecurityEvent(
  core: Sources,
  { at, level, event, facts }: LogFileLine,
  language: Language,
): Omit<AuditEntry, "id"> {
  const { kind = "", login, address, several } = facts;
  const by = findEventAuthor(facts);
  const person = userNameOf(core, { user: facts["user"] as UserId | undefined, login }).userName ?? login;
  const author = by === undefined ? person : nameAuthor(core, by, at, language);
  const names = {
    who: person ?? author ?? say(language, several ? "audit.by.several" : "audit.by.unknown"),
    by: author ?? say(language, "audit.by.box"),
  };
  return {
    at,
    act: kind,
    by: by?.name ?? login ?? "",
    about: login ?? "",
    sentence: isKind(kind) ? fill(language, `audit.event.${kind}`, names) : event,
    details: [
      ...listDetails(core, facts, language),
      ...(kind === "right-refused" && by && login ? [say(language, "audit.on-behalf", names)] : []),
    ],
    ...defined({ address: address || undefined, failed: level === "info" ? undefined : (true as const) }),
  };
}
