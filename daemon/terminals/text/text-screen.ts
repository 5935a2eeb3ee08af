// Draws a screen as lines of at most 80 columns, for `quoin terminal`. Displays with two lines of 16 use
// `daemon/terminals/text/two-line-display.ts`. Pure.

import { unreachable } from "#domain/bug.ts";
import { say } from "#words/index.ts";
import { activityLabel, sameChoiceText } from "#words/money/purses.ts";
import { confirmationSentence, copyQuestionSentences } from "#words/printing/copy-question.ts";
import { insertSentence } from "#words/printing/photocopy-sentences.ts";
import { delaySentence } from "#words/printing/progress.ts";
import { restOfferSentences, restWarnings } from "#words/printing/rest.ts";
import { effectSentences } from "#words/printing/rule-effect.ts";
import { visitorRestSentences } from "#words/printing/visitor-rest.ts";
import {
  type EndedView,
  type Header,
  isPreparing,
  type Screen,
  type ScreenOf,
  saysInUse,
} from "../screen.ts";
import {
  backgroundPrintTexts,
  chargedText,
  countUnknownResults,
  dots,
  endCausesText,
  isResultUnknown,
  knownRefund,
  messageText,
  moneyText,
  priceText,
  printerText,
  problemText,
  refusedText,
  reviewText,
  titleText,
  usableText,
  type Viewer,
} from "../viewer.ts";
import { walkUpLines, wordingOf } from "../walk-up/walk-up-text.ts";
import {
  alignLeft,
  alignRight,
  cellWidth,
  sanitizeText,
  textColumns,
  toPlainSpaces,
  wrapToCells,
} from "./cell-text.ts";
import { basketLines, jobLines, listLines } from "./job-list-text.ts";
import { formatKeysLine } from "./keys-line.ts";
import { choiceLines } from "./option-text.ts";
import { newPayerSentences, payerLines, payerQuestionLines } from "./payer-text.ts";
import { inUsePage } from "./two-line-pages.ts";

/** Draws a screen as lines: the heading, the body, and last the meaning of the keys. */
export function drawTextScreen(screen: Screen, viewer: Viewer): string[] {
  const keys = formatKeysLine(screen, viewer);
  const lines = [
    ...headingLines(screen, viewer),
    ...(saysInUse(screen) ? [inUsePage(viewer).join("   "), ""] : []),
    ...bodyLines(screen, viewer),
    ...(keys === "" ? [] : ["", ...wrapToCells(keys.replaceAll("   ", "\u00a0\u00a0 "), textColumns)]),
  ];
  return lines.map((line) => toPlainSpaces(line).trimEnd());
}

function headingLines(screen: Screen, viewer: Viewer): string[] {
  if (screen.state === "countdown") return headingLines(screen.under, viewer);
  const name = "terminal" in screen ? `Quoin · ${sanitizeText(screen.terminal)}` : "Quoin";
  const credit = "credit" in screen || "debt" in screen ? ` · ${creditText(screen, viewer)}` : "";
  const coins =
    "coins" in screen && screen.coins
      ? ` · ${say(viewer.language, "screen.coins", { amount: moneyText(viewer, screen.coins.amount) })}`
      : "";
  const copied = "copied" in screen && screen.copied ? ` · ${copiedText(screen.copied, viewer)}` : "";
  const userText = "person" in screen ? `${sanitizeText(screen.person)}${credit}${coins}${copied}` : "";
  return [
    alignLeft(name, textColumns - 1 - Math.min(cellWidth(userText), 60)) +
      " " +
      alignRight(userText, Math.min(cellWidth(userText), 60)),
    "─".repeat(textColumns),
    ...("usable" in screen && screen.usable
      ? wrapToCells(usableText(viewer, screen.usable), textColumns)
      : []),
    "",
  ];
}

export const copiedText = (
  { pages, amount, offered, obstacle }: NonNullable<Header["copied"]>,
  viewer: Viewer,
): string =>
  pages === 0
    ? say(viewer.language, obstacle ? "screen.copier-locked" : "screen.copier-open")
    : say(viewer.language, "screen.copied", { n: pages, amount: chargedText(viewer, amount, offered) });

export const creditText = ({ credit, debt }: Header, viewer: Viewer): string =>
  [
    debt && say(viewer.language, "screen.debt", { amount: moneyText(viewer, debt) }),
    credit !== undefined && say(viewer.language, "screen.credit", { credit: priceText(viewer, credit) }),
  ]
    .filter(Boolean)
    .join(" · ");

const pinLines = ({ problem, digits }: ScreenOf<"pin">, viewer: Viewer): string[] => [
  ...(problem ? [...wrapToCells(problemText(viewer, problem), textColumns), ""] : []),
  ...wrapToCells(say(viewer.language, "screen.pin", { dots: dots(digits) }), textColumns),
];

function deletingLines({ busy, titles }: ScreenOf<"deleting">, viewer: Viewer): string[] {
  const headingLines = busy
    ? say(viewer.language, "screen.deleting.busy")
    : say(viewer.language, "screen.deleting", { n: titles.length });
  return [
    ...wrapToCells(headingLines, textColumns),
    ...titles.map((title) => `  ${alignLeft(titleText(viewer, title), textColumns - 2)}`),
  ];
}

function bodyLines(screen: Screen, viewer: Viewer): string[] {
  const { language } = viewer;
  const text = (sentence: string): string[] => wrapToCells(sentence, textColumns);
  const under = (heading: string, lines: readonly string[]): string[] => [...text(heading), "", ...lines];
  switch (screen.state) {
    case "idle":
      return signInLines(screen, viewer);
    case "identify":
      return under(
        say(language, "screen.identify", { queue: sanitizeText(screen.queue) }),
        idleLines(screen, viewer),
      );
    case "code":
      return [
        ...walkUpLines(screen, viewer),
        ...text(say(language, "screen.code", { dots: dots(screen.digits) })),
      ];
    case "checking":
      return text(say(language, "screen.checking"));
    case "pin":
      return pinLines(screen, viewer);
    case "notice":
      return text(insertSentence(wordingOf(viewer), screen) ?? problemText(viewer, screen.problem));
    case "message":
      return text(problemText(viewer, screen.problem));
    case "opening":
      return text(say(language, "screen.opening", { person: sanitizeText(screen.person) }));
    case "told":
      return under(
        say(language, "told.of", { place: screen.place, of: screen.of }),
        text(messageText(viewer, screen.message)),
      );
    case "list":
      return [...listLines(screen, viewer), ...payerLines(screen, viewer)];
    case "job":
      return jobLines(screen, viewer);
    case "copies":
    case "pages":
      return text(numberText(screen, viewer));
    case "choices":
      return choiceLines(screen, language);
    case "secret":
      return secretLines(screen, viewer);
    case "basket":
      return [...basketLines(screen, viewer), ...payerLines(screen, viewer)];
    case "payer":
      return payerQuestionLines(screen, viewer);
    case "change":
      return text(changeText(screen, viewer));
    case "copying":
    case "receipt":
      return walkUpLines(screen, viewer);
    case "card-sale":
      return text(saleText(screen, viewer));
    case "paying":
      return text(say(language, "screen.paying", { amount: moneyText(viewer, screen.amount) }));
    case "deleting":
      return deletingLines(screen, viewer);
    case "releasing":
    case "stopped":
      return printingLines(screen, viewer);
    case "price-changed":
      return text(newPriceText(screen, viewer));
    case "question":
      return questionLines(screen, viewer);
    case "result":
      return resultLines(screen, viewer);
    case "copy-question":
      return copyQuestionSentences(wordingOf(viewer), screen).flatMap(text);
    case "countdown":
      return under(say(language, "screen.countdown", { n: screen.seconds }), bodyLines(screen.under, viewer));
    default:
      return unreachable(screen);
  }
}

/** Text of the screen for change: the coins to take, and the voucher for what could not be paid in coins. */
export function changeText({ returned, code, amount, problem }: ScreenOf<"change">, viewer: Viewer): string {
  const { language } = viewer;
  const given = [
    returned && `${say(language, "kiosk.change", { amount: moneyText(viewer, returned) })}.`,
    code && amount && say(language, "screen.change.code", { code, amount: moneyText(viewer, amount) }),
  ].filter(Boolean);
  const change = given.length > 0 ? given.join(" ") : say(language, "screen.change");
  return problem ? `${problemText(viewer, problem)} ${change}` : change;
}

/** Text of the screen that sells a card. */
export function saleText(
  { price: total, busy, ready, login, balance }: ScreenOf<"card-sale">,
  viewer: Viewer,
): string {
  const { language } = viewer;
  if (busy) return say(language, "screen.card-sale.busy");
  if (login !== undefined && balance !== undefined)
    return say(language, "screen.card-sale.sold", { login, credit: moneyText(viewer, balance) });
  if (ready) return say(language, "screen.card-sale.ready");
  return total > 0
    ? say(language, "screen.card-sale", { price: moneyText(viewer, total) })
    : say(language, "screen.card-sale.free");
}

const secretLines = (
  { problem, busy, lock, title, digits }: ScreenOf<"secret">,
  viewer: Viewer,
): string[] => [
  ...(problem ? [...wrapToCells(problemText(viewer, problem), textColumns), ""] : []),
  ...wrapToCells(
    say(viewer.language, busy ? "screen.secret.busy" : `screen.secret.${lock}`, {
      title: titleText(viewer, title),
    }),
    textColumns,
  ),
  ...(digits > 0 ? [dots(digits)] : []),
];

export function numberText(screen: ScreenOf<"copies" | "pages">, viewer: Viewer): string {
  const params = { title: titleText(viewer, screen.title), digits: screen.digits || `[${screen.now}]` };
  if (screen.state === "copies") return say(viewer.language, "screen.copies", params);
  const { from, resume } = screen;
  if (resume) {
    const question = `${params.title} · ${say(viewer.language, `rest.${resume.asks}`)} ${params.digits}`;
    return [...restWarnings(viewer, resume.rest).map(sanitizeText), question].join(" ");
  }
  return from === undefined
    ? say(viewer.language, "screen.pages.from", params)
    : say(viewer.language, "screen.pages.to", { ...params, from });
}

function signInLines(screen: ScreenOf<"idle">, viewer: Viewer): string[] {
  if (screen.confirmsCopies)
    return wrapToCells(
      sanitizeText(confirmationSentence(wordingOf(viewer), screen.confirmsCopies)),
      textColumns,
    );
  return [...idleLines(screen, viewer), ...walkUpLines(screen, viewer)];
}

function idleLines(
  {
    printers,
    behind,
    cutOff,
    photocopySuspended,
    ownerlessCopies,
  }: Pick<ScreenOf<"idle">, "printers" | "behind" | "cutOff" | "photocopySuspended" | "ownerlessCopies">,
  viewer: Viewer,
): string[] {
  const names = printers.map((printer) => printerText(viewer, printer)).join(", ");
  const beside =
    names === "" ? [] : [say(viewer.language, "screen.idle.printers", { n: printers.length, names })];
  const alone = cutOff
    ? [say(viewer.language, photocopySuspended ? "photocopy.suspended" : "screen.idle.cut-off")]
    : [];
  return [
    say(viewer.language, "screen.idle"),
    ...(ownerlessCopies ? [say(viewer.language, "photocopy.ownerless.idle")] : []),
    ...alone,
    ...beside,
    ...backgroundPrintTexts(viewer, behind),
  ].flatMap((line) => wrapToCells(line, textColumns));
}

const questionLines = (screen: ScreenOf<"question">, viewer: Viewer): string[] => [
  ...wrapToCells(questionText(screen, viewer), textColumns),
  ...(screen.choices ?? []).map(
    (choice, i) => `  ${i + 1}  ${alignLeft(activityLabel(viewer.language, choice), textColumns - 5)}`,
  ),
  ...(screen.same === undefined
    ? []
    : [`  #  ${alignLeft(sameChoiceText(viewer.language, screen.same), textColumns - 5)}`]),
];

/**
 * Returns the text of a question that the terminal asks about a job. That is a print rule's message, a
 * request to choose an activity, or the title of a custom field.
 */
export function questionText(
  { title, text, choices, copies, doubt }: ScreenOf<"question">,
  viewer: Viewer,
): string {
  const { language } = viewer;
  if (!choices || text !== "") return text || say(language, "refused.rule-asks");
  if (doubt) return say(language, `refused.activity-needed.${doubt.why}`, { account: doubt.account });
  return copies
    ? say(language, "screen.copy-activity")
    : say(language, "screen.activity", { title: titleText(viewer, title) });
}

export function newPriceText(
  { title, printer, before, total, effect, cutOff, paidBy }: ScreenOf<"price-changed">,
  viewer: Viewer,
): string {
  const { language } = viewer;
  const facts = {
    title: titleText(viewer, title),
    printer: printerText(viewer, printer),
    total: priceText(viewer, total),
  };
  if (cutOff) return say(language, "refused.price-changed.cut-off", facts);
  const sentences = effect
    ? [say(language, "screen.rules-changed", facts), ...effectSentences(language, effect)]
    : paidBy && before === total
      ? [`${facts.title}:`]
      : [say(language, "screen.price-changed", { ...facts, before: priceText(viewer, before) })];
  return [...sentences, ...newPayerSentences(paidBy, viewer)].join(" ");
}

function printingLines(screen: ScreenOf<"releasing" | "stopped">, viewer: Viewer): string[] {
  const { language } = viewer;
  if (isPreparing(screen)) return wrapToCells(say(language, "screen.checking"), textColumns);
  const { place, of, impressions, expected } = screen;
  const out =
    impressions === undefined
      ? []
      : wrapToCells(say(language, "screen.releasing.pages", { out: impressions, n: expected }), textColumns);
  const state = (): string => {
    if (screen.stopping) return say(language, "screen.releasing.stopping");
    const progress = screen.progress ?? (screen.state === "stopped" ? "stopped" : undefined);
    if (progress === "printing") return "";
    return (
      delaySentence(language, { ...screen, state: progress }) ?? say(language, "screen.releasing.sending")
    );
  };
  return [
    ...wrapToCells(
      say(language, "screen.releasing", { place, of, printer: printerText(viewer, screen.printer) }),
      textColumns,
    ),
    ...(screen.state === "stopped"
      ? []
      : [`  ${alignLeft(titleText(viewer, screen.title), textColumns - 2)}`]),
    "",
    ...out,
    ...(state() === "" ? [] : wrapToCells(state(), textColumns)),
    ...(screen.state === "stopped"
      ? wrapToCells(say(language, screen.keeps ? "screen.stopped.keeps" : "screen.stopped.hint"), textColumns)
      : screen.refused
        ? wrapToCells(refusedText(viewer, screen), textColumns)
        : []),
  ];
}

/** Says what was printed and charged, and then what was refunded, if anything. */
export function resultSentences(screen: ScreenOf<"result">, viewer: Viewer): [string, ...string[]] {
  const { language } = viewer;
  const { impressions, charged } = screen;
  const refunded = knownRefund(screen.ended);
  const unknown = countUnknownResults(screen.ended);
  const nothing =
    unknown > 0
      ? say(language, "screen.result.unknown", { n: unknown })
      : say(language, "screen.result.none");
  return [
    impressions === 0 && charged === 0
      ? nothing
      : say(language, "screen.result.printed", {
          n: impressions,
          charged: chargedText(viewer, charged, screen.offered),
        }),
    ...(refunded > 0
      ? [say(language, "screen.result.refunded", { refunded: priceText(viewer, refunded) })]
      : []),
    ...visitorRestSentences(wordingOf(viewer), screen),
  ];
}

function resultLines(screen: ScreenOf<"result">, viewer: Viewer): string[] {
  const { language } = viewer;
  const { waiting, sealed } = screen;
  return [
    ...resultSentences(screen, viewer).flatMap((sentence) => wrapToCells(sentence, textColumns)),
    "",
    ...screen.ended.flatMap((ended) => endedLines(ended, viewer)),
    ...(sealed ? ["", ...wrapToCells(say(language, "screen.result.sealed"), textColumns)] : []),
    ...(waiting > 0 ? ["", say(language, "screen.result.waiting", { n: waiting })] : []),
    "",
    say(language, "screen.countdown", { n: screen.seconds }),
  ];
}

export const outcomeText = (ended: EndedView, { language }: Viewer): string =>
  ended.waits
    ? say(language, ended.impressions === undefined ? "screen.result.kept" : "screen.result.waits")
    : isResultUnknown(ended)
      ? say(language, "screen.result.unsure")
      : say(language, "screen.result.partly", { out: ended.impressions ?? 0, n: ended.expected });

function endedLines(ended: EndedView, viewer: Viewer): string[] {
  const title = titleText(viewer, ended.title);
  if (ended.problem)
    return [
      `  ${alignLeft(title, textColumns - 2)}`,
      ...wrapToCells(problemText(viewer, ended.problem), textColumns - 4).map((line) => `    ${line}`),
    ];
  const cost = ended.charged === undefined ? "" : priceText(viewer, ended.charged);
  const details = [endCausesText(viewer, ended), reviewText(viewer, ended.review)].filter(Boolean);
  const rest = `  ${outcomeText(ended, viewer)}  ${alignRight(cost, Math.max(10, cellWidth(cost)))}`;
  return [
    `  ${alignLeft(title, textColumns - 2 - cellWidth(rest))}${rest}`,
    ...details.flatMap((text) => wrapToCells(text, textColumns - 4)).map((line) => `    ${line}`),
    ...restOfferSentences(viewer, ended.rest)
      .flatMap((sentence) => wrapToCells(sanitizeText(sentence), textColumns - 4))
      .map((line) => `    ${line}`),
  ];
}
