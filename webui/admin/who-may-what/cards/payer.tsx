// The line "Who pays" of a card: offered pages, payer, share, gift, price, and the budgets that may also be chosen.

import type { ReactNode } from "react";
import { Link } from "wouter";
import { usePermissions } from "#admin/parts/permissions.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { localeOf } from "#words/languages.ts";
import { priceTitle } from "#words/money/price-names.ts";
import { namePayer } from "#words/printing/print-terms.ts";
import classes from "./cards.module.css";
import { findLoss, markLoss } from "./effects.tsx";
import { listQuotaParts, quotaWord } from "./limits.tsx";
import { Line, type Part } from "./line.tsx";
import { type Card, type CardProps, everybody, isToldAbove, type Overview, useOverview } from "./overview.ts";
import { nameSetPayer, PayerWordForm } from "./payer-form.tsx";
import { ShareWordForm } from "./prices.tsx";
import { Word } from "./sentence.tsx";

export function PayerLine({ card }: CardProps) {
  const words = useWords();
  const overview = useOverview();
  const mayOpenPrices = usePermissions()("prices.change");
  const { say } = words;
  const offers = listQuotaParts(words, card, "offers");
  const prices = listPriceParts(words, overview, card);
  const isLost = card.payer !== undefined && findLoss({ card, about: "payer" }) !== undefined;
  if (isToldAbove(card, "payer") && !isLost && offers.length + prices.length === 0) return null;
  const toWord = payerWord(card);
  const [payer, ...offered] = listPayerParts(words, card, offers);
  const tariff: Part = {
    label: say("may.price.general"),
    frame: (word) => say("may.price.at", { word }),
    toWord: mayOpenPrices ? toPricesLink : undefined,
  };
  const parts = [
    ...(isLost && card.payer
      ? [
          markLoss(
            { card, about: "payer" },
            { label: nameSetPayer(words, overview.budgets, card.payer), toWord },
          ),
        ]
      : []),
    payer,
    ...offered,
    ...(card.name === everybody && card.terms.payer.pays !== "free" ? [tariff] : prices),
    ...card.details.map((detail) => ({ ...describeDetail(words, detail), toWord })),
  ];
  return <Line about="payer" parts={parts} />;
}

const toPricesLink = (label: string): ReactNode => (
  <Link className={classes.word} href="/admin/prices">
    {label}
  </Link>
);

/** Payers are set for groups, and everybody is none. */
function payerWord(card: Card): Part["toWord"] {
  if (card.name === everybody) return undefined;
  const tone = card.obstacle === "credit" || card.obstacle?.endsWith("budget") ? "danger" : undefined;
  return (label) => (
    <Word needs="local.change" about="payer" of={card.title} label={label} tone={tone}>
      <PayerWordForm owner={card} card={card} />
    </Word>
  );
}

/** Offered black pages are used before anybody pays, so they come first. */
function listPayerParts(words: Words, card: Card, offers: readonly Part[]): [Part, ...Part[]] {
  const { say } = words;
  const { payer, quotas } = card.terms;
  const isOfBudget = payer.pays === "budget" || payer.pays === "department";
  const hasNoShare = isOfBudget && !card.details.some(({ about }) => about === "share");
  const paying: Part = {
    label: namePayer(words, payer),
    frame: hasNoShare ? (word) => say("may.payer.no-share", { word }) : undefined,
    toWord: payerWord(card),
  };
  const ofBlack = quotas.filter(({ beyond, pages, amount }) => beyond && (pages ?? amount) !== undefined);
  const [first, ...others] = offers;
  if (!first || ofBlack.length === 0) return [paying, ...offers];
  const refusal: Part = { label: say("may.payer.refusal"), toWord: card.quota && quotaWord(card) };
  const beyond = ofBlack.every((each) => each.beyond === "refuse") ? refusal : paying;
  return [first, ...others, { ...beyond, frame: (word) => say("may.payer.then", { word }) }];
}

/** Puts a share, a gift or another budget into words. */
export function describeDetail(
  { say, money }: Words,
  detail: Card["details"][number],
): Required<Pick<Part, "label">> & {
  readonly frame: (word: string) => string;
} {
  const { about, amount, span, title, people } = detail;
  const among = (text: string): string =>
    people === undefined ? text : say("may.detail.some", { text, n: people });
  if (about !== "share" && about !== "gift")
    return {
      label: title === undefined ? say(`may.choice.${about}`) : say("may.named.budget", { name: title }),
      frame: (word) => among(say("may.choice", { word })),
    };
  if (amount === undefined || span === undefined)
    return { label: say(`may.detail.${about}.varies`), frame: among };
  return {
    label: say(`may.detail.${about}.amount`, { amount: money(amount), span: say(`may.quota.${span}`) }),
    frame: (word) => among(say(`may.detail.${about}`, { word })),
  };
}

function listPriceParts({ say, language }: Words, { prices }: Overview, card: Card): Part[] {
  return card.shares.map(({ price, permille }) => {
    const percent = new Intl.NumberFormat(localeOf(language), { style: "percent", maximumFractionDigits: 1 });
    const share = percent.format(permille / 1000);
    const part: Part = {
      label:
        prices.length > 1
          ? say("may.share.named", { share, name: priceTitle(language, price) })
          : say("may.share", { share }),
      frame: (word) => say("may.share.at", { word }),
      toWord: (label) => (
        <Word about="price" of={card.title} label={label}>
          <ShareWordForm card={card} price={price} />
        </Word>
      ),
    };
    return markLoss({ card, about: "price", price }, part);
  });
}
