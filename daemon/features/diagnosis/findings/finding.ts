// The untranslated form of a finding, and helpers shared by the files that produce findings.
import type { Key } from "#words/en.ts";
import type { FindingCode, FindingFactName, ReportedCode } from "#words/finding-codes.ts";
import type { PlaceholderValue } from "#words/say.ts";
import type { FindingView } from "../routes/status.ts";

type FactsOf<Name extends string> = [Name] extends [never]
  ? { readonly facts?: undefined }
  : { readonly facts: Readonly<Record<Name, PlaceholderValue>> };

/** A finding needs a remedy of its own if its code has no text for one. Otherwise that replaces the text. */
type RemedyOf<Code extends FindingCode> = `doctor.${Code}.remedy` extends Key
  ? { readonly remedy?: string }
  : { readonly remedy: string };

type FindingOf<Code extends FindingCode> = Pick<FindingView, "level" | "subject" | "command"> & {
  readonly code: Code;
} & FactsOf<FindingFactName<Code>> &
  RemedyOf<Code>;

/** The devices' codes are also taken together, because the compiler tries no more than 25 codes one by one. */
export type FindingFacts =
  | { [Code in FindingCode]: FindingOf<Code> }[FindingCode]
  | FindingOf<Extract<FindingCode, `device-${string}`>>;

/** The most names that one problem report (finding) lists. The others appear once these are fixed. */
export const maxNamesShown = 5;

/** Returns the command that installs a Debian package. The appliance runs Debian. */
export const buildInstallCommand = (name: string): string => `apt install ${name}`;

/** Lists the first few names. */
export const joinNames = (names: readonly string[]): string =>
  [...names.slice(0, maxNamesShown), ...(names.length > maxNamesShown ? ["…"] : [])].join(", ");

/** Returns what makes a finding the same at every box and in every language. It is also its incident's id. */
export const identifyFinding = ({ code, subject = "" }: Pick<FindingView, "code" | "subject">): string =>
  `${code} ${subject}`.trim();

export function parseFindingId(id: string): {
  readonly code: ReportedCode;
  readonly subject: string | undefined;
} {
  const [code = "", ...words] = id.split(" ");
  return { code: code as ReportedCode, subject: words.join(" ") || undefined };
}
