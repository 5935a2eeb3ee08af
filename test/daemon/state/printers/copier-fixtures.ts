// Commands for tests in which Amélie uses a copier that has the prices of the hall's printer.
import type { CopierName, JobId, PriceName } from "#domain/ids.ts";
import { noPrices } from "#domain/jobs/charges/price.ts";
import type { CopierTerms } from "#domain/printers/copier.ts";
import type { Command } from "#state/commands.ts";
import { amelie, byBox, hall, operator } from "../school.ts";

export const library = "library" as CopierName;

export const addCopier = (name: CopierName = library): Command<"set-copier"> => ({
  name: "set-copier",
  by: operator,
  copier: {
    name,
    address: `${name}.example`,
    interface: "counters",
    ...(name === library ? { printer: hall } : {}),
  },
});

export const makeCopies = (job: string, mono: number, color = 0): Command<"book-copies"> => ({
  name: "book-copies",
  by: byBox,
  copier: library,
  job: job as JobId,
  number: 1,
  service: "copy",
  title: "Copies",
  sides: [
    { color: false, size: "a4", count: mono },
    { color: true, size: "a4", count: color },
  ],
  user: amelie,
});

/** Returns the terms of a copier at which each page costs this much. */
export function toPricedTerms(prices: CopierTerms["prices"]): Pick<CopierTerms, "prices" | "profiles"> {
  const { copy: mono, "copy-color": color, scan, fax } = prices;
  const profile = { ...noPrices("copier" as PriceName), copier: { mono, color, scan, fax } };
  return { prices, profiles: { copy: profile, "copy-color": profile, scan: profile, fax: profile } };
}
