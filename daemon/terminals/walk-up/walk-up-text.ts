// Draws photocopies without an account for text screens and two-line displays. Pure.
import type { Money } from "#domain/money/money.ts";
import type { CopyOffer, VisitEnding } from "#domain/printers/copy-offer.ts";
import {
  type CopierWording,
  type CopyWording,
  changeSentence,
  colorSentence,
  depositSentence,
  listTariff,
  missingSentence,
  nextStepSentence,
} from "#words/printing/photocopy-sentences.ts";
import { say } from "#words/say.ts";
import type { ScreenOf } from "../screen.ts";
import { textColumns, wrapToCells } from "../text/cell-text.ts";
import { amountPage, sentencePages, type TwoLines } from "../text/two-line-pages.ts";
import { priceText, type Viewer } from "../viewer.ts";

/** A sentence, or a label with its value. */
type Item = string | TwoLines;
type DrawnScreen = ScreenOf<"idle" | "code" | "copying" | "receipt">;

export const wordingOf = (viewer: Viewer): CopierWording => ({
  language: viewer.language,
  currency: viewer.currency,
  say: (key, ...values) => say(viewer.language, key, ...values),
  money: (amount) => priceText(viewer, amount as Money),
});

export const walkUpLines = (screen: DrawnScreen, viewer: Viewer): string[] =>
  listItems(screen, viewer).flatMap((item) => wrapToCells([item].flat().join("  "), textColumns));

export function walkUpPages(screen: DrawnScreen, viewer: Viewer): TwoLines[] {
  const pages = listItems(screen, viewer).flatMap((item) =>
    typeof item === "string" ? sentencePages(item) : [item],
  );
  return [...pages, ...(mayLeave(screen) ? sentencePages(walkUpKeys(screen, viewer)) : [])];
}

export const walkUpKeys = (screen: DrawnScreen, { language }: Viewer): string =>
  mayLeave(screen) ? say(language, "pad.leave") : "";

const mayLeave = (screen: DrawnScreen): boolean =>
  screen.state === "copying" || (screen.state === "receipt" && screen.ending !== undefined);

function listItems(screen: DrawnScreen, viewer: Viewer): Item[] {
  const words = wordingOf(viewer);
  if (screen.state === "idle") return idleItems(screen, words);
  if (screen.state === "code") return voucherItems(screen, words);
  if (screen.state === "copying") return copyingItems(screen, words);
  return screen.ending ? endingItems(screen.ending, words) : [say(viewer.language, "screen.change")];
}

export const listTerms = (words: CopyWording, offer: CopyOffer): string[] =>
  [changeSentence(words, offer), depositSentence(words, offer)].filter((each) => each !== undefined);

/** A keypad shows no QR code, so it does not offer what only a phone can pay. */
function idleItems({ photocopy: offer, sellsCards }: ScreenOf<"idle">, words: CopyWording): Item[] {
  if (!offer?.coins && !offer?.cards) return [];
  const keys = sellsCards === undefined ? "#" : "0#";
  return [
    [`${keys} ${words.say("photocopy.title")}`, words.money(offer.mono)],
    ...(offer.coins ? listTerms(words, offer) : []),
  ];
}

function voucherItems({ voucher, copies, digits }: ScreenOf<"code">, { say, money }: CopyWording): Item[] {
  if (!voucher || digits > 0) return [];
  const worth = say("photocopy.voucher", { amount: money(voucher) });
  return [copies ? [worth, `# ${say("photocopy.title")}`] : worth, say("photocopy.voucher.print")];
}

function copyingItems(screen: ScreenOf<"copying">, words: CopierWording): Item[] {
  const { say, money } = words;
  const { offer, left, copied, cardAmounts, declined, unsure } = screen;
  if (unsure) return [say("refused.card-unsure")];
  const tariff = offer ? [...listTariff(words, offer), ...listTerms(words, offer)] : [];
  const steps = [
    ...[nextStepSentence(words, screen), colorSentence(words, screen)].filter((each) => each !== undefined),
    ...cardAmounts.map((amount, i): Item => [`${i + 1} ${say("photocopy.card")}`, money(amount)]),
  ];
  const credit: Item = [say("photocopy.left"), money(left)];
  return [
    ...(declined ? [say("photocopy.declined")] : []),
    ...(left > 0 || copied?.pages ? [credit, ...steps, ...tariff] : [...tariff, ...steps]),
  ];
}

export function endingItems({ receipt, kept, unsettled }: VisitEnding, { say, money }: CopyWording): Item[] {
  if (!receipt)
    return [
      say("photocopy.unsettled"),
      ...(unsettled?.code ? [[say("photocopy.code"), unsettled.code] as const] : []),
    ];
  const { voucher, returned, number, pages, total, owed } = receipt;
  return [
    ...(owed
      ? [say("screen.debt", { amount: money(owed) }), say("photocopy.owed", { number: String(number) })]
      : []),
    ...(voucher
      ? [[say("photocopy.voucher", { amount: money(voucher.amount) }), voucher.code] as const]
      : []),
    ...(returned > 0 ? [[say("photocopy.returned"), money(returned)] as const] : []),
    ...(voucher ? [say("photocopy.voucher.hint")] : []),
    ...(kept ? [say("photocopy.kept", { amount: money(kept) })] : []),
    say("photocopy.receipt", { number: String(number) }),
    [say("photocopy.pages", { n: pages }), money(total)],
  ];
}

/** The pages that say what a print's credit lacks. */
export function missingPages(
  screen: ScreenOf<"job" | "basket">,
  label: "pad.by-card" | "pad.missing",
  viewer: Viewer,
): TwoLines[] {
  const { missing, slot } = screen;
  if (missing === undefined) return [];
  const insert = slot ? sentencePages(missingSentence(wordingOf(viewer), screen, missing)) : [];
  return slot && label === "pad.missing"
    ? insert
    : [...insert, amountPage(say(viewer.language, label), missing, viewer)];
}
