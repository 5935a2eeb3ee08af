// Findings of a running box about itself, for `quoin doctor` and the console's home page.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { Key } from "../../words/en.ts";
import { fill, type Language } from "../../words/say.ts";
import { mistakeFindings } from "../credit/index.ts";
import type { FindingView } from "./routes/status.ts";
import { printerTitles } from "../../http/printer-titles.ts";
import type { BoxStatus } from "./status.ts";
import type { SystemContext } from "./service.ts";
import type { FindingFacts } from "./findings/finding.ts";
import {
  beyondJobs,
  copiers,
  devices,
  overruns,
  printers,
  queues,
  reviews,
  setUp,
} from "./findings/printing.ts";
import { approvals, claimedCards, codes, sources } from "./findings/people.ts";
import { coins, debts, payments } from "./findings/money.ts";
import { backups, damaged, disk, halted, restored, storage, truth } from "./findings/data.ts";
import { certificate, clock, machine, mail, settings } from "./findings/machine.ts";

/** Lists all findings in the reader's language: the urgent ones, then advice. */
export async function findings(
  deps: SystemContext,
  status: BoxStatus,
  language: Language,
): Promise<FindingView[]> {
  const mistakes = viewed(deps, await mistakeFindings(deps, language), language);
  const advice = viewed(
    deps,
    [
      ...(await reviews(deps)),
      ...debts(deps, language),
      ...(await disk(deps)),
      ...(await beyondJobs(deps, language)),
    ],
    language,
  );
  return [...urgentFindings(deps, status, language), ...mistakes, ...advice];
}

/** Findings that cost no look into the ledger, all urgent ones among them. */
export function urgentFindings(deps: SystemContext, status: BoxStatus, language: Language): FindingView[] {
  const found = [
    ...setUp(deps),
    ...printers(deps, status, language),
    ...queues(deps),
    ...overruns(deps),
    ...codes(deps),
    ...sources(deps, language),
    ...claimedCards(deps),
    ...mail(deps),
    ...approvals(deps),
    ...backups(deps, language),
    ...coins(deps),
    ...payments(deps),
    ...copiers(deps),
    ...devices(status),
    ...truth(status),
    ...storage(deps),
    ...clock(status),
    ...settings(deps),
    ...restored(deps),
    ...halted(deps, status),
    ...damaged(status),
    ...machine(status),
    ...certificate(deps, language),
  ];
  return viewed(deps, found, language);
}

function viewed(deps: Core, found: readonly FindingFacts[], language: Language): FindingView[] {
  const titles = printerTitles(deps);
  return found.map(({ level, code, subject, facts = {}, command }) => ({
    level,
    code,
    ...defined({ subject }),
    // Commands need the name of the printer's address; people know the other one.
    sentence: fill(language, `doctor.${code}` as Key, {
      ...facts,
      ...(code.startsWith("printer-") && subject !== undefined && titles[subject] !== undefined
        ? { name: titles[subject] }
        : {}),
    }),
    remedy: fill(language, `doctor.${code}.remedy` as Key, facts),
    ...defined({ command }),
  }));
}
