// Shows the itemised lines of a price or a charge.
import { Text } from "@mantine/core";
import type { PriceLineView } from "#http/schemas/price-line.ts";
import { formatCount } from "#words/format.ts";
import type { Language } from "#words/index.ts";
import { findPaperName } from "#words/money/size-prices.ts";
import { optionLabel, optionValueLabel } from "#words/printing/option-labels.ts";
import { useWords, type Words } from "../languages/words.tsx";

/** The line of a rule without a title holds the id that the console drew for the rule. */
const ruleId = /^[\da-f]{32}$/;

const unitSymbols = { area: "m²", length: "m" } as const;

const formatFactor = (language: Language, permille: number): string[] =>
  permille === 1000 ? [] : [formatCount(language, permille / 1000)];

function describeLine({ say, money, language }: Words, line: PriceLineView): string {
  const { color, size, millimetres, by, impressions, unitPrice, permille, duplex = 1000, ...subject } = line;
  const { sheets, paperType, finished, finish, group, offered, amount: sum, ...undescribed } = subject;
  undescribed satisfies Record<string, never>;
  const amount = money(sum);
  const price = [
    money(unitPrice),
    ...(by
      ? [`${formatCount(language, permille / 1000)} ${unitSymbols[by]}`]
      : formatFactor(language, permille)),
    ...formatFactor(language, duplex),
  ].join(" × ");
  if (offered !== undefined) return say("portal.line.offered", { n: offered, amount });
  if (group !== undefined)
    return say(`portal.line.${ruleId.test(group) ? "rule" : "group"}`, {
      group,
      price,
      total: money(unitPrice + sum),
      amount,
    });
  if (paperType !== undefined)
    return say("portal.line.paper-type", {
      paper: optionValueLabel(language, "paperType", paperType),
      n: sheets ?? 0,
      price,
      amount,
    });
  if (finish !== undefined)
    return say("portal.line.finish", {
      finish: optionLabel(language, finish),
      n: finished ?? 0,
      price,
      amount,
    });
  if (sheets !== undefined) return say("portal.line.paper", { n: sheets, price, amount });
  if (finished !== undefined) return say("portal.line.finished", { n: finished, price, amount });
  return say("portal.line", {
    pages: say(color ? "portal.use.color" : "portal.use.black", { n: impressions }),
    size:
      findPaperName(size) ??
      millimetres
        ?.map((side) => formatCount(language, side / 10))
        .join(" × ")
        .concat(" cm") ??
      say("portal.line.other-size"),
    price,
    amount,
  });
}

interface Props {
  readonly lines: readonly PriceLineView[];
  readonly refunded: number | undefined;
}

export function PriceLines({ lines, refunded }: Props) {
  const words = useWords();
  return (
    <>
      {lines.map((line) => (
        <Text key={JSON.stringify(line)} size="sm" className="figures">
          {describeLine(words, line)}
        </Text>
      ))}
      {refunded !== undefined && (
        <Text size="sm" className="figures">
          {words.say("portal.line.refunded", { amount: words.money(refunded) })}
        </Text>
      )}
    </>
  );
}
