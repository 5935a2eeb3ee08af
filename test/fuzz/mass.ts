// Feeds many inputs straight into their readers.
import { systemClock } from "../../daemon/runtime/clock.ts";
import { takesAnswer } from "./answers.ts";
import { takesCardLines, takesKeyReports } from "./devices.ts";
import { takesModuleAnswers } from "./io-module.ts";
import { takesCoinEvents, takesHopperAnswers, takesMdbLines, takesNotifications } from "./payments.ts";
import { takesPayfipAnswers, takesPayfipNotifications } from "./payfip.ts";
import { takesPcProxReports, takesPcscResponses, takesTwn4Responses } from "./polled-readers.ts";
import { takesRequest } from "./requests.ts";

export interface Counts {
  inputs: number;
  taken: number;
  /** The first that did what none may do. */
  readonly wrong: { readonly index: number; readonly what: string }[];
}

/** Says whether input number `index` was taken or refused; throws what is wrong with that. */
type Take = (seed: number, index: number) => boolean | Promise<boolean>;

export const kinds = {
  requests: takesRequest,
  "answers by IPP": takesAnswer("ipp"),
  "answers by SNMP": takesAnswer("snmp"),
  "answers by DNS-SD": takesAnswer("dns-sd"),
  "coins by ccTalk": takesCoinEvents,
  "hoppers by ccTalk": takesHopperAnswers,
  "lines by MDB": takesMdbLines,
  "notifications of payments": takesNotifications,
  "answers of PayFiP": takesPayfipAnswers,
  "notifications of PayFiP": takesPayfipNotifications,
  "answers of I/O modules": takesModuleAnswers,
  "lines of card readers": takesCardLines,
  "reports of keyboards": takesKeyReports,
  "responses by PC/SC": takesPcscResponses,
  "responses of TWN4 readers": takesTwn4Responses,
  "reports of rf IDEAS readers": takesPcProxReports,
} as const satisfies Readonly<Record<string, Take>>;
export type Kind = keyof typeof kinds;

/** Kinds of which a tenth is run: printers' answers are long, and each answer of an I/O module takes connections. */
const tenths: readonly Kind[] = [
  "answers by IPP",
  "answers by SNMP",
  "answers by DNS-SD",
  "answers of I/O modules",
];

/** Inputs of a kind in a run of `count`. */
export const countOf = (kind: Kind, count: number): number =>
  tenths.includes(kind) ? Math.ceil(count / 10) : count;

/** Parts that can be run alone. A wrong bit in what devices and providers of payments say could be money. */
export const parts = {
  requests: ["requests"],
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
  const take: Take = kinds[kind];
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
    // Work that an input started for later comes before the next.
    await systemClock.sleep(0);
  }
  return counts;
}
