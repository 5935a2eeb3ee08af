// Says in words who could print at a box if it were cut off now.

import { money } from "#domain/money/money.ts";
import type { BoxForecast } from "#state/cut-forecast.ts";
import { formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { placeCharges } from "#words/place-usage.ts";

/** Names those who cannot print first. The amount of a few, such as administrators, would mislead. */
export function describeForecast(language: Language, currency: string, forecast: BoxForecast): string {
  const { able, people, upTo, withLess, decidesAlone } = forecast;
  if (decidesAlone) return say(language, "cut-plan.able.as-usual", { n: able, people });
  const n = people - able;
  const who = n === 0 ? say(language, "cut-plan.all") : say(language, "cut-plan.unable", { n, people });
  if (upTo === undefined || able <= n || !placeCharges()) return who;
  const amount = formatMoney(language, money(upTo), currency);
  return [
    who,
    say(language, n === 0 ? "cut-plan.all.up-to" : "cut-plan.others.up-to", { amount }),
    ...(withLess > 0 ? [say(language, "cut-plan.with-less", { n: withLess })] : []),
  ].join(" ");
}
