// Draws who pays, and the question about it, for text screens and two-line displays. Pure.

import type { PurseStanding } from "#domain/limits/purse.ts";
import { money } from "#domain/money/money.ts";
import { say } from "#words/index.ts";
import { paidBySentence, payerLabel } from "#words/money/purses.ts";
import type { PayerView } from "../payer-choice.ts";
import type { ScreenOf } from "../screen.ts";
import { priceText, type Viewer } from "../viewer.ts";
import { alignLeft, padColumns, sanitizeText, textColumns, wrapToCells } from "./cell-text.ts";

type Page = readonly [string, string];
type PaidScreen = { readonly state: string; readonly payer?: PayerView };

const nameOf = ({ language }: Viewer, purse: PurseStanding): string =>
  sanitizeText(payerLabel(language, purse));

const nameAndRestOf = (viewer: Viewer, purse: PurseStanding): string =>
  sanitizeText(payerLabel(viewer.language, purse, (amount) => priceText(viewer, money(amount))));

export const newPayerSentences = (paidBy: PurseStanding | undefined, { language }: Viewer): string[] =>
  paidBy ? [sanitizeText(paidBySentence(language, paidBy.purse, paidBy.title))] : [];

const questionOf = ({ copies }: ScreenOf<"payer">, { language }: Viewer): string =>
  say(language, copies ? "payer.ask.copies" : "payer.ask");

const spaced = (keys: string): string => [...keys].join(" ");

export const payerQuestionLines = (screen: ScreenOf<"payer">, viewer: Viewer): string[] => [
  questionOf(screen, viewer),
  ...screen.choices.map(
    (choice, i) =>
      `[${choice.purse === screen.chosen ? "x" : " "}] ${i + 1}  ${alignLeft(nameAndRestOf(viewer, choice), textColumns - 7)}`,
  ),
  ...(screen.hasMore ? [say(viewer.language, screen.copies ? "payer.more.copies" : "payer.more")] : []),
];

export const payerQuestionPages = (
  { choices, pages, hasMore }: ScreenOf<"payer">,
  viewer: Viewer,
): Page[] => [
  [say(viewer.language, "payer.ask"), say(viewer.language, pages > 1 ? "pad.payer.more" : "pad.payer")],
  ...choices.flatMap((choice, i) =>
    wrapToCells(nameOf(viewer, choice), padColumns - 2).map(
      (line): Page => [
        `${i + 1} ${line}`,
        choice.spendable === undefined ? "" : priceText(viewer, choice.credit ?? choice.spendable),
      ],
    ),
  ),
  ...(hasMore
    ? [[say(viewer.language, "pad.payer.others"), say(viewer.language, "pad.payer.unlisted")] as const]
    : []),
];

/** The line that says who pays, after the keys that change it. */
export function payerLines({ state, payer }: PaidScreen, viewer: Viewer): string[] {
  if (!payer?.pays && !payer?.keys) return [];
  const { language } = viewer;
  const label = say(language, state === "list" ? "payer.label.copies" : "payer.label");
  const value = payer.pays ? nameAndRestOf(viewer, payer.pays) : say(language, "payer.choose");
  return [alignLeft(`  ${spaced(payer.keys ?? " ")}  ${label.padEnd(16)} ${value}`, textColumns)];
}

export function payerPages({ state, payer }: PaidScreen, viewer: Viewer): Page[] {
  if (!payer?.pays && !payer?.keys) return [];
  const { language } = viewer;
  const label = say(language, state === "list" ? "pad.payer.copies" : "pad.payer.change", {
    keys: spaced(payer.keys ?? ""),
  });
  const lines = payer.pays ? wrapToCells(nameOf(viewer, payer.pays), padColumns) : [""];
  return lines.map((line) => [label.trim(), line]);
}

/** The line that names a job's activity, after the keys that print it for another. */
export const activityLines = (
  { row, activityKeys = " " }: ScreenOf<"job">,
  { language }: Viewer,
): string[] =>
  row.activity === undefined
    ? []
    : [
        alignLeft(
          `  ${spaced(activityKeys)}  ${say(language, "job.activity.label").padEnd(16)} ${sanitizeText(row.activity)}`,
          textColumns,
        ),
      ];

export const activityPages = ({ row, activityKeys = "" }: ScreenOf<"job">, { language }: Viewer): Page[] =>
  (row.activity === undefined ? [] : wrapToCells(sanitizeText(row.activity), padColumns)).map((line) => [
    `${spaced(activityKeys)} ${say(language, "job.activity.label")}`.trim(),
    line,
  ]);
