// Chooses the sentences of photocopies without an account, for the touch screen and for text displays alike. Pure.

import { currencyUnit, type Money, roundUpTo } from "#domain/money/money.ts";
import type { CopierSessionTotals } from "#domain/printers/copier.ts";
import { type CoinValues, type CopyOffer, maxCoinsPerHopper } from "#domain/printers/copy-offer.ts";
import { isRefusedAs, type Refusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import type { Key } from "../en.ts";
import { localeOf } from "../languages.ts";
import { nameUsualSize } from "../place-wording.ts";
import { refusalSentence } from "../problems/refusal-sentence.ts";
import type { Language, Values } from "../say.ts";

/** The parts of a terminal's screen that these sentences depend on. */
interface VisitorScreen {
  readonly slot?: CoinValues;
  /** Set for an account holder beside a working coin slot. */
  readonly takesCoins?: true;
  readonly offer?: CopyOffer;
  readonly copied?: CopierSessionTotals;
  readonly problem?: Refusal | { readonly fault: string };
}

/** How a display translates a text and writes an amount. */
export interface CopyWording {
  say<K extends Key>(key: K, ...values: Values<K>): string;
  money(amount: number): string;
}

export interface CopierWording extends CopyWording {
  readonly language: Language;
  readonly currency: string;
}

/** Chooses the screen's heading during a copier session: that the person can copy, cannot, or has to wait. */
export function copierHeadingKey({ obstacle, paysBeyond }: CopierSessionTotals) {
  if (obstacle === "busy") return "kiosk.copier-busy";
  return obstacle && !paysBeyond ? "kiosk.copier-locked" : "kiosk.copier";
}

/** Says why somebody cannot copy now. Returns undefined if they can. */
export function noCopiesSentence(words: CopierWording, screen: VisitorScreen): string | undefined {
  const { obstacle, refusal, missing, paysBeyond } = screen.copied ?? {};
  if (paysBeyond) return words.say("screen.no-copies.beyond-budget");
  if (refusal) return refusalSentence(words.language, refusal, words.currency);
  return missing
    ? missingSentence(words, screen, missing)
    : obstacle && words.say(`screen.no-copies.${obstacle}`);
}

/**
 * Says that only black or only colour is allowed, or else what the credit lacks for colour, where the sheets after the
 * lock make that more than a page's price.
 */
export function colorSentence(
  { say, money }: CopyWording,
  { offer, copied, left = 0 }: VisitorScreen & { readonly left?: number },
): string | undefined {
  if (copied?.only) return say(`photocopy.only.${copied.only}`);
  const beforeOpening = offer?.color && offer.runsOn > 0 ? (offer.runsOn + 1) * offer.color - left : 0;
  const missing = copied ? (copied.missingForColor ?? 0) : beforeOpening;
  return missing > 0 ? say("photocopy.missing.color", { amount: money(missing) }) : undefined;
}

/** Says whether change is given. */
export const changeSentence = ({ say, money }: CopyWording, offer: Omit<CopyOffer, "runsOn">): string =>
  say(`photocopy.change.${judgeChange(offer)}`, { coin: money(offer.coins?.given[0] ?? 0) });

/** Lists each kind of page with its price. */
export function listTariff(
  { say, money, language }: CopyWording & { readonly language: Language },
  {
    mono,
    color,
    pagesPerA3,
  }: { readonly mono: number; readonly color?: number; readonly pagesPerA3?: number },
): (readonly [string, string])[] {
  const listPrices = (pages: number, any: string, black: string, colored: string): [string, string][] =>
    color === undefined
      ? [[any, money(pages * mono)]]
      : [
          [black, money(pages * mono)],
          [colored, money(pages * color)],
        ];
  if (pagesPerA3 === undefined)
    return listPrices(1, say("photocopy.page"), say("photocopy.mono"), say("photocopy.color"));
  return Object.entries({ A4: 1, A3: pagesPerA3 }).flatMap(([paper, pages]) => {
    const size = nameUsualSize(language, paper);
    return listPrices(
      pages,
      size,
      say("photocopy.size.mono", { size }),
      say("photocopy.size.color", { size }),
    );
  });
}

/** Says why a copier that stops late asks for more than a page's price. */
export function depositSentence(
  { say, money }: CopyWording,
  { mono, color, runsOn }: { readonly mono: number; readonly color?: number; readonly runsOn: number },
): string | undefined {
  const amount = money(runsOn * mono);
  if (runsOn * mono === 0) return undefined;
  return color
    ? say("photocopy.deposit.color", { amount, color: money(runsOn * color) })
    : say("photocopy.deposit", { amount });
}

/** Says what the visitor has to do next. */
export function nextStepSentence(
  words: CopierWording,
  { offer, copied, left }: VisitorScreen & { readonly left: Money },
): string {
  const { say, money } = words;
  if (!offer) return say("photocopy.out-of-order");
  const missing = copied ? (copied.missing ?? 0) : (offer.runsOn + 1) * offer.mono - left;
  if (missing > 0) return say(offer.coins ? "photocopy.insert" : "photocopy.pay", { amount: money(missing) });
  if (!copied) return say("photocopy.opening");
  return noCopiesSentence(words, { copied }) ?? say("photocopy.go");
}

/** Says what the credit lacks. A visitor beside a slot is told to insert it, and whether change is given. */
export function missingSentence(
  words: CopyWording,
  { slot, takesCoins }: VisitorScreen,
  missing: Money,
): string {
  if (takesCoins)
    return words.say("photocopy.insert.credit", {
      amount: words.money(roundUpTo(missing, currencyUnit / 100)),
    });
  const amount = words.money(missing);
  return slot
    ? `${words.say("photocopy.insert", { amount })}. ${changeSentence(words, { mono: missing, coins: slot })}.`
    : words.say("screen.missing", { missing: amount });
}

/** Returns "Insert 0.20" if that is all that keeps a visitor's print from starting. */
export function insertSentence(words: CopyWording, screen: VisitorScreen): string | undefined {
  const { problem } = screen;
  const missing = isRefusedAs(problem, "account-limit-reached") ? problem.with?.missing : undefined;
  return screen.slot && missing !== undefined ? missingSentence(words, screen, missing) : undefined;
}

/** Says whether the hoppers can return any rest, only a part of it, or nothing. What they cannot is a voucher. */
export function judgeChange({
  mono,
  color = mono,
  coins,
}: Omit<CopyOffer, "runsOn">): "exact" | "partial" | "none" {
  const smallest = coins?.given[0];
  if (!coins || smallest === undefined) return "none";
  // Without its hopper of large coins, a machine cannot change the largest note.
  const mostChange = sumBy(coins.given, (coin) => coin * maxCoinsPerHopper);
  if (coins.taken.some((each) => each > mostChange)) return "partial";
  return [mono, color, ...coins.taken, ...coins.given].every((each) => each % smallest === 0)
    ? "exact"
    : "partial";
}

/** Writes a coin's value as on its face, without the currency. */
export const coinLabel = (language: Language, coin: Money): string =>
  (coin / currencyUnit).toLocaleString(localeOf(language), {
    minimumFractionDigits: coin % currencyUnit === 0 ? 0 : 2,
  });

/** Says what leaving gives back: the coins that the hoppers can make of it, and a voucher for the rest. */
export function returnSentence(
  { say, money }: CopyWording,
  change: number,
  slot: CoinValues | undefined,
): string {
  const rest = (slot?.given ?? []).reduceRight(
    (left, coin) => Math.max(left % coin, left - coin * maxCoinsPerHopper),
    change,
  );
  if (rest === change) return say("photocopy.voucher", { amount: money(change) });
  return say(rest > 0 ? "photocopy.returns.part" : "photocopy.returns", { amount: money(change - rest) });
}
