// Feeds many fuzz inputs directly into the product's parsers.
import { systemClock } from "#runtime/clock.ts";
import { fuzzPrinterAnswer } from "./answers.ts";
import { fuzzCardLines, fuzzKeyReports } from "./devices.ts";
import { fuzzModuleAnswers } from "./io-module.ts";
import { fuzzLdapRequest } from "./ldap.ts";
import { fuzzPayfipAnswers, fuzzPayfipNotifications } from "./payfip.ts";
import { fuzzCoinEvents, fuzzHopperAnswers, fuzzMdbLines, fuzzNotifications } from "./payments.ts";
import { fuzzPcProxReports, fuzzPcscResponses, fuzzTwn4Responses } from "./polled-readers.ts";
import { fuzzRequest } from "./requests.ts";

export interface Counts {
  inputs: number;
  taken: number;
  /** The first inputs that caused a failure. */
  readonly wrong: { readonly index: number; readonly what: string }[];
}

/** Runs input number `index` and returns whether it was accepted. Throws if the product mishandled it. */
type FuzzCase = (seed: number, index: number) => boolean | Promise<boolean>;

export const kinds = {
  requests: fuzzRequest,
  "requests by LDAP": fuzzLdapRequest,
  "answers by IPP": fuzzPrinterAnswer("ipp"),
  "answers by SNMP": fuzzPrinterAnswer("snmp"),
  "answers by DNS-SD": fuzzPrinterAnswer("dns-sd"),
  "coins by ccTalk": fuzzCoinEvents,
  "hoppers by ccTalk": fuzzHopperAnswers,
  "lines by MDB": fuzzMdbLines,
  "notifications of payments": fuzzNotifications,
  "answers of PayFiP": fuzzPayfipAnswers,
  "notifications of PayFiP": fuzzPayfipNotifications,
  "answers of I/O modules": fuzzModuleAnswers,
  "lines of card readers": fuzzCardLines,
  "reports of keyboards": fuzzKeyReports,
  "responses by PC/SC": fuzzPcscResponses,
  "responses of TWN4 readers": fuzzTwn4Responses,
  "reports of rf IDEAS readers": fuzzPcProxReports,
} as const satisfies Readonly<Record<string, FuzzCase>>;
export type Kind = keyof typeof kinds;

/**
 * Kinds of fuzz input that are slow, and so run only a tenth as often. Printers' responses are long, and each
 * I/O module response needs network connections.
 */
const slowKinds: readonly Kind[] = [
  "answers by IPP",
  "answers by SNMP",
  "answers by DNS-SD",
  "answers of I/O modules",
];

/**
 * Returns how many inputs of a kind to run when `count` are requested: a tenth for the slow kinds, otherwise
 * all.
 */
export const countOf = (kind: Kind, count: number): number =>
  slowKinds.includes(kind) ? Math.ceil(count / 10) : count;

/**
 * Groups of fuzz input kinds; each group can be run separately. Payment devices and providers have their own
 * group, because one wrong bit there could cost money.
 */
export const parts = {
  requests: ["requests"],
  panel: ["requests by LDAP"],
  printers: ["answers by IPP", "answers by SNMP", "answers by DNS-SD"],
  money: [
    "coins by ccTalk",
    "hoppers by ccTalk",
    "lines by MDB",
    "notifications of payments",
    "answers of PayFiP",
    "notifications of PayFiP",
    "answers of I/O modules",
    "lines of card readers",
    "reports of keyboards",
    "responses by PC/SC",
    "responses of TWN4 readers",
    "reports of rf IDEAS readers",
  ],
} as const satisfies Readonly<Record<string, readonly Kind[]>>;

export async function runMass(
  kind: Kind,
  seed: number,
  count: number,
  progress: (counts: Counts) => void = () => undefined,
): Promise<Counts> {
  const take: FuzzCase = kinds[kind];
  const counts: Counts = { inputs: 0, taken: 0, wrong: [] };
  const pause = countOf(kind, 5_000);
  for (; counts.inputs < count; counts.inputs++) {
    try {
      if (await take(seed, counts.inputs)) counts.taken++;
    } catch (error) {
      if (counts.wrong.length < 20) counts.wrong.push({ index: counts.inputs, what: String(error) });
    }
    if (counts.inputs % pause !== 0) continue;
    progress(counts);
    // Yield to the event loop, so that any work that this input deferred runs before the next input.
    await systemClock.sleep(0);
  }
  return counts;
}
