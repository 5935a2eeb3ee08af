// Lines of a price profile, beside the former or coming ones.
import type { PriceView } from "../../../daemon/features/printers/routes/prices.ts";
import { formatPercent } from "../../../daemon/words/format.ts";
import { optionLabel, optionValueLabel } from "../../../daemon/words/option-labels.ts";
import type { Words } from "../../shared/words.tsx";
import type { Field } from "../parts/conflict.tsx";
import { showTimes } from "./times.ts";

export type PriceFacts = Omit<PriceView, "name" | "version" | "next">;

const factsOf = (
  { say, money, language }: Words,
  { mono, color, sizes, duplex, sheet, finishing, finishes, paperTypes, copier, groups, vat }: PriceFacts,
): [string, string][] => [
  [say("admin.price.mono"), money(mono)],
  [say("admin.price.color"), money(color)],
  [say("admin.price.a3"), showTimes(language, sizes.a3 ?? 1000)],
  [say("admin.price.a5"), showTimes(language, sizes.a5 ?? 1000)],
  [say("admin.price.duplex"), showTimes(language, duplex)],
  [say("admin.price.sheet"), money(sheet)],
  [say("admin.price.finishing"), money(finishing)],
  [
    say("admin.price.finishes"),
    Object.entries(finishes)
      .map(([kind, price]) => `${optionLabel(language, kind)} ${money(price)}`)
      .join(", "),
  ],
  [
    say("admin.price.paper-types"),
    Object.entries(paperTypes)
      .map(([type, price]) => `${optionValueLabel(language, "paperType", type)} ${money(price)}`)
      .join(", "),
  ],
  ...(["mono", "color", "scan", "fax"] as const).map((each): [string, string] => {
    const price = copier[each];
    return [say(`admin.price.copier.${each}`), price === undefined ? "" : money(price)];
  }),
  [
    say("admin.price.groups"),
    Object.entries(groups)
      .map(([name, permille]) => `${name} × ${showTimes(language, permille)}`)
      .join(", "),
  ],
  [say("admin.price.vat"), `${formatPercent(language, vat)} %`],
];

/** Line by line, also where both say the same. */
export function compared(words: Words, mine: PriceFacts, theirs: PriceFacts): Field[] {
  const others = new Map(factsOf(words, theirs));
  return factsOf(words, mine).map(([label, text]) => ({
    label,
    mine: text,
    theirs: others.get(label) ?? "",
  }));
}

/** Changed prices only: for a coming day the others stay as they will be then, which the form does not show. */
export const changedIn = (now: PriceFacts, before: PriceFacts): Partial<PriceFacts> => ({
  ...unlike(now, before),
  sizes: unlike(now.sizes, before.sizes),
});

const unlike = <T extends object>(now: T, before: T): Partial<T> =>
  Object.fromEntries(
    Object.entries(now).filter(
      ([part, value]) => JSON.stringify(value) !== JSON.stringify(before[part as keyof T]),
    ),
  ) as Partial<T>;
