// Reads what the site's own mail service found out about a mail's sender, from the header fields that it adds
// (Authentication-Results, RFC 8601). Anybody can write such fields, so they count only if the settings name
// that service and the mail came from it.
import type { Config } from "#config/index.ts";
import { isListedAddress } from "#runtime/network/client-address.ts";
import { fieldValues, maxFieldLength, splitHeaders } from "./mime-parts.ts";
import type { MailOrigin } from "./received-mail.ts";

type TrustSettings = Pick<Config["mailToPrint"], "trustedService" | "trustedRelays">;

/** One check of a mail, such as `dmarc=pass header.from=school.example`. */
interface CheckResult {
  readonly method: string;
  readonly result: string;
  readonly properties: ReadonlyMap<string, string>;
}

interface Verdict {
  /** The name that the checking server gives itself. Microsoft often leaves it out. */
  readonly server: string | undefined;
  readonly checks: readonly CheckResult[];
}

const microsoftServer = "mx.microsoft.com";
const googleServer = "mx.google.com";
/** Exchange's mark for mail from a connector that lets anybody's mail count as internal. */
const externallySecured = "10";

/** Says whether the trusted mail service confirms that a mail is from the address `from`. */
export function isConfirmedByService(
  raw: Buffer,
  from: string,
  origin: MailOrigin | undefined,
  { trustedService, trustedRelays }: TrustSettings,
): boolean {
  if (trustedService === undefined) return false;
  if (origin && !isListedAddress(origin.address.replace(/^::ffff:/, ""), trustedRelays)) return false;
  const lines = splitHeaders(raw)?.lines ?? [];
  const service = trustedService.toLowerCase();
  if (service === "microsoft" && isInternalToExchange(lines)) return true;
  const verdict = findVerdict(fieldValues(lines, "authentication-results"), service);
  // A verdict does not say how much of the mail a signature covers.
  const maySignPart = fieldValues(lines, "dkim-signature").some((value) =>
    value.split(";").some((tag) => tag.split("=", 1)[0]?.trim() === "l"),
  );
  return verdict !== undefined && confirms(verdict, from, maySignPart);
}

/**
 * Mail within one Microsoft tenant is not signed, and its verdict says `dmarc=none`. Exchange marks it as
 * internal instead, and removes that mark from mail that comes from outside.
 */
function isInternalToExchange(lines: readonly string[]): boolean {
  const [mark, another] = fieldValues(lines, "x-ms-exchange-organization-authas");
  return (
    mark?.toLowerCase() === "internal" &&
    another === undefined &&
    !fieldValues(lines, "x-ms-exchange-organization-authmechanism").includes(externallySecured)
  );
}

/** Finds the service's newest verdict. Servers add their fields on top, so the sender's own lie below it. */
function findVerdict(values: readonly string[], service: string): Verdict | undefined {
  const name = { microsoft: microsoftServer, google: googleServer }[service] ?? service;
  for (const value of values) {
    const verdict = parseVerdict(value);
    if (!verdict) return undefined;
    if ((verdict.server ?? microsoftServer) === name) return verdict;
    // Microsoft's verdicts without a name can be distinguished from the sender's only by being the first.
    if (name === microsoftServer) return undefined;
  }
  return undefined;
}

/** Returns undefined for a field that is too long or malformed. */
function parseVerdict(value: string): Verdict | undefined {
  const plain = value.length > maxFieldLength ? undefined : withoutCommentsAndQuotes(value.toLowerCase());
  if (plain === undefined) return undefined;
  const statements = plain.split(";").map((statement) => statement.trim().split(/\s+/));
  const [first = ""] = statements[0] ?? [];
  const checks = statements.flatMap(([head = "", ...properties]) => {
    const [method, result] = splitPair(head);
    return result === "" ? [] : { method, result, properties: new Map(properties.map(splitPair)) };
  });
  return { server: first.includes("=") ? undefined : first, checks };
}

function splitPair(word: string): [name: string, value: string] {
  const at = word.indexOf("=");
  return at < 0 ? [word, ""] : [word.slice(0, at), word.slice(at + 1)];
}

/** Comments and quoted strings repeat what the sender said, which could look like further results. */
function withoutCommentsAndQuotes(value: string): string | undefined {
  let plain = "";
  let depth = 0;
  let isQuoted = false;
  for (let at = 0; at < value.length; at++) {
    const character = value.charAt(at);
    if (character === "\\") at++;
    else if (character === '"' && depth === 0) isQuoted = !isQuoted;
    else if (isQuoted) plain += /[\w.@+-]/.test(character) ? character : "?";
    else if (character === "(") depth++;
    else if (character === ")" && --depth < 0) return undefined;
    else if (depth === 0) plain += character === ")" ? " " : character;
  }
  return depth === 0 && !isQuoted ? plain : undefined;
}

const domainOf = (address: string): string => address.slice(address.lastIndexOf("@") + 1);

function confirms({ checks }: Verdict, from: string, maySignPart: boolean): boolean {
  const passed = (method: string, ...names: string[]): string[] =>
    checks
      .filter((check) => check.method === method && check.result === "pass")
      .flatMap(({ properties }) => names.flatMap((name) => properties.get(name) ?? []));
  const passedForAuthor = (method: string, ...names: string[]): boolean =>
    passed(method, ...names).some((value) => domainOf(value) === domainOf(from));
  const [dmarc, another] = checks.filter(({ method }) => method === "dmarc");
  if (another || dmarc?.result === "fail") return false;
  if (passed("auth", "smtp.auth").includes(from) || passedForAuthor("spf", "smtp.mailfrom")) return true;
  return (
    !maySignPart &&
    (passedForAuthor("dmarc", "header.from") || passedForAuthor("dkim", "header.d", "header.i"))
  );
}
