// Draws a screen as pages of two lines of 16 characters, for a keypad with a small display. Line 1 shows the
// state, and line 2 what the keypad keys do. Longer text is spread over several pages, so nothing is left
// out. Pure.
import { unreachable } from "#domain/bug.ts";
import { type Money, money } from "#domain/money/money.ts";
import { asksAboutOldCards } from "#domain/reports/user-notification.ts";
import { say } from "#words/index.ts";
import { refusedPriceKey } from "#words/money/missing-price.ts";
import {
  exceedOfferTogether,
  offerSentences,
  priceOrOfferedText,
  sumOffered,
} from "#words/money/offered-pages.ts";
import { activityLabel, payerLabel, sameChoiceText } from "#words/money/purses.ts";
import { confirmationSentence, copyQuestionSentences } from "#words/printing/copy-question.ts";
import { groupByHint } from "#words/printing/document-hints.ts";
import { colorSentence, insertSentence, noCopiesSentence } from "#words/printing/photocopy-sentences.ts";
import { restSentences } from "#words/printing/rest.ts";
import { effectSentences } from "#words/printing/rule-effect.ts";
import { listOtherOmissions, reflowSentences, sizeSentences } from "#words/printing/size-change.ts";
import { shortAddressText } from "#words/short-address.ts";
import type { AwaitedConfirmation } from "../copy-question.ts";
import {
  type BackgroundPrint,
  type Header,
  type RowView,
  type Screen,
  type ScreenOf,
  saysInUse,
} from "../screen.ts";
import { choicesOnPage } from "../states-and-timeouts.ts";
import {
  dots,
  layoutText,
  messageText,
  obstacleTexts,
  priceText,
  printerText,
  problemText,
  reasonsText,
  shortAwayText,
  titleText,
  type Viewer,
} from "../viewer.ts";
import { missingPages, walkUpPages, wordingOf } from "../walk-up/walk-up-text.ts";
import { padColumns, sanitizeText, toPlainSpaces, truncateToCells, wrapToCells } from "./cell-text.ts";
import { choiceSentences, summarizeOptions } from "./option-text.ts";
import { activityPages, newPayerSentences, payerPages, payerQuestionPages } from "./payer-text.ts";
import { changeText, questionText, saleText } from "./text-screen.ts";
import {
  amountPage,
  copierKeyPages,
  countdownPage,
  creditPages,
  inUsePage,
  sentencePages,
  type TwoLines,
} from "./two-line-pages.ts";
import { printingPages, resultPages } from "./two-line-printing.ts";
import { wayTexts } from "./ways-text.ts";

/**
 * Draws a screen as one or more two-line pages. The first page says which screen the user is on and what the
 * keypad keys do.
 */
export function drawTwoLinePages(screen: Screen, viewer: Viewer): readonly TwoLines[] {
  const pages = [...(saysInUse(screen) ? [inUsePage(viewer)] : []), ...bodyPages(screen, viewer)].map(
    ([first, second]): TwoLines => [fitLine(first), fitLine(second)],
  );
  return pages.length > 0 ? pages : [["", ""]];
}

const fitLine = (line: string): string => toPlainSpaces(truncateToCells(line, padColumns));

const idlePages = (screen: ScreenOf<"idle">, viewer: Viewer): TwoLines[] => [
  ...(screen.ownerlessCopies ? sentencePages(say(viewer.language, "photocopy.ownerless.idle")) : []),
  [say(viewer.language, "pad.idle.1"), say(viewer.language, "pad.idle.2")],
  ...walkUpPages(screen, viewer),
  ...(screen.cutOff
    ? sentencePages(
        say(viewer.language, screen.photocopySuspended ? "photocopy.suspended" : "pad.idle.cut-off"),
      )
    : []),
  ...(screen.sellsCards === undefined
    ? []
    : [[say(viewer.language, "pad.buy-card.1"), say(viewer.language, "pad.buy-card.2")] as const]),
  ...backgroundPrintPages(screen.behind, viewer),
];

function bodyPages(screen: Screen, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  switch (screen.state) {
    case "idle":
      return screen.confirmsCopies
        ? confirmationPages(screen.confirmsCopies, viewer)
        : idlePages(screen, viewer);
    case "identify":
      return [[say(language, "pad.identify"), screen.queue], ...backgroundPrintPages(screen.behind, viewer)];
    case "code":
      if (screen.voucher && screen.digits === 0) return walkUpPages(screen, viewer);
      return [[say(language, "pad.code", { dots: digitDots(screen.digits) }), say(language, "pad.entry")]];
    case "checking":
      return checkingPages(viewer);
    case "pin":
      return pinPages(screen, viewer);
    case "message":
      return sentencePages(problemText(viewer, screen.problem));
    case "notice":
      return noticePages(screen, viewer);
    case "opening":
      return [[say(language, "pad.opening.1"), screen.person]];
    case "told":
      return [...sentencePages(messageText(viewer, screen.message)), ...messageKeyPages(screen, viewer)];
    case "list":
      return [...listPages(screen, viewer), ...payerPages(screen, viewer)];
    case "job":
      return jobPages(screen, viewer);
    case "copies":
    case "pages":
      return [numberPage(screen, viewer)];
    case "choices":
      return choicePages(screen, viewer);
    case "secret":
      return secretPages(screen, viewer);
    case "basket":
      return [...basketPages(screen, viewer), ...payerPages(screen, viewer)];
    case "payer":
      return payerQuestionPages(screen, viewer);
    case "change":
      return [
        ...sentencePages(changeText(screen, viewer)),
        ...(screen.code === undefined ? [] : [[screen.code, ""] as const]),
      ];
    case "copying":
    case "receipt":
      return walkUpPages(screen, viewer);
    case "card-sale":
      return salePages(screen, viewer);
    case "paying":
      return [amountPage(say(language, "pad.paying"), screen.amount, viewer)];
    case "deleting":
      return [deletingPage(screen, viewer)];
    case "releasing":
      return screen.preparing ? checkingPages(viewer) : printingPages(screen, viewer);
    case "stopped":
      return printingPages(screen, viewer);
    case "price-changed":
      return newPricePages(screen, viewer);
    case "question":
      return questionPages(screen, viewer);
    case "result":
      return resultPages(screen, viewer);
    case "copy-question":
      return copyQuestionPages(screen, viewer);
    case "countdown":
      return countdownPages(screen, viewer);
    default:
      return unreachable(screen);
  }
}

const checkingPages = ({ language }: Viewer): TwoLines[] => [
  [say(language, "pad.checking.1"), say(language, "pad.checking.2")],
];

function pinPages(screen: ScreenOf<"pin">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const prompt: TwoLines = [
    say(language, "pad.pin", { dots: digitDots(screen.digits) }),
    say(language, "pad.entry"),
  ];
  // The error message disappears when the user types again.
  return screen.problem && screen.digits === 0
    ? [...sentencePages(problemText(viewer, screen.problem)), prompt]
    : [prompt];
}

/** Pages that show a name above the keys, as many as the name needs. */
const withKeys = (name: string, keys: string): TwoLines[] =>
  wrapToCells(sanitizeText(name), padColumns).map((line): TwoLines => [line, keys]);

const copyQuestionPages = (screen: ScreenOf<"copy-question">, viewer: Viewer): TwoLines[] => [
  ...withKeys(screen.person, say(viewer.language, "pad.copy-question")),
  ...copyQuestionSentences(wordingOf(viewer), screen).flatMap(sentencePages),
];

const confirmationPages = (awaited: AwaitedConfirmation, viewer: Viewer): TwoLines[] => [
  ...withKeys(payerLabel(viewer.language, awaited.payer), say(viewer.language, "pad.copy-question.next")),
  ...sentencePages(sanitizeText(confirmationSentence(wordingOf(viewer), awaited))),
];

const countdownPages = ({ under, seconds }: ScreenOf<"countdown">, viewer: Viewer): TwoLines[] => [
  countdownPage("person" in under ? under.person : "", seconds, viewer),
  [say(viewer.language, "pad.countdown.2"), say(viewer.language, "pad.leave")],
];

const salePages = (screen: ScreenOf<"card-sale">, viewer: Viewer): TwoLines[] => [
  ...sentencePages(saleText(screen, viewer)),
  ...(screen.ready
    ? [[say(viewer.language, "pad.card-sale.1"), say(viewer.language, "pad.card-sale.2")] as const]
    : []),
];

const deletingPage = ({ busy, titles }: ScreenOf<"deleting">, { language }: Viewer): TwoLines =>
  busy
    ? [say(language, "pad.deleting.busy"), ""]
    : [say(language, "pad.deleting.1", { n: titles.length }), say(language, "pad.deleting.2")];

const newPricePages = (
  { before, total, title, printer, effect, cutOff, paidBy }: ScreenOf<"price-changed">,
  viewer: Viewer,
): TwoLines[] => [
  amountPage(
    say(
      viewer.language,
      effect ? "pad.rules-changed" : paidBy && before === total ? "payer.ask" : "pad.repriced",
    ),
    total,
    viewer,
  ),
  ...newPayerSentences(paidBy, viewer).flatMap((sentence) => sentencePages(sentence)),
  ...(cutOff
    ? sentencePages(
        say(viewer.language, "refused.price-changed.cut-off", { total: priceText(viewer, total) }),
      )
    : []),
  ...(effect ? effectSentences(viewer.language, effect) : []).flatMap((sentence) => sentencePages(sentence)),
  [titleText(viewer, title), printerText(viewer, printer)],
  [say(viewer.language, "pad.price-changed.1"), say(viewer.language, "pad.price-changed.2")],
];

/** Pages for a question: its text, then each activity with its digit, or the keys for yes and no. */
function questionPages(screen: ScreenOf<"question">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const hasMore = (screen.total ?? 0) > choicesOnPage;
  const keys = screen.copies ? "pad.copy-activity" : "pad.activity";
  const choices = screen.choices?.map(
    (choice, i): TwoLines => [
      `${i + 1} ${activityLabel(language, choice)}`,
      say(language, hasMore ? `${keys}.more` : keys),
    ],
  );
  const yesOrNo: TwoLines = [say(language, "pad.price-changed.1"), say(language, "pad.price-changed.2")];
  const same = screen.same === undefined ? [] : sentencePages(`# ${sameChoiceText(language, screen.same)}`);
  return [...sentencePages(questionText(screen, viewer)), ...same, ...(choices ?? [yesOrNo])];
}

const noticePages = (screen: ScreenOf<"notice">, viewer: Viewer): TwoLines[] => [
  ...sentencePages(insertSentence(wordingOf(viewer), screen) ?? problemText(viewer, screen.problem)),
  [say(viewer.language, "pad.back"), screen.jobs > 0 ? say(viewer.language, "pad.list.2") : ""],
];

function numberPage(screen: ScreenOf<"copies" | "pages">, { language }: Viewer): TwoLines {
  const labelKey =
    screen.state === "copies"
      ? "pad.copies.1"
      : screen.resume?.asks === "copy"
        ? "pad.rest.copy"
        : screen.resume || screen.from === undefined
          ? "pad.pages.from"
          : "pad.pages.to";
  return [
    say(language, labelKey, { digits: screen.digits || `[${screen.now}]` }),
    say(language, "pad.copies.2"),
  ];
}

function secretPages({ busy, lock, digits, problem }: ScreenOf<"secret">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  if (busy) return [[say(language, "pad.secret.busy"), ""]];
  const prompt: TwoLines = [
    say(language, `pad.secret.${lock}`),
    digits === 0 ? say(language, "pad.entry") : digitDots(digits),
  ];
  return problem && digits === 0 ? [...sentencePages(problemText(viewer, problem)), prompt] : [prompt];
}

/**
 * Returns the display pages that follow a message and explain the keypad. They say what the * key does, and
 * that the user can already choose a job as on the job list.
 */
function messageKeyPages({ message, jobs, copier }: ScreenOf<"told">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const choose = jobs > 0 ? say(language, "pad.list.2") : "";
  if (asksAboutOldCards(message)) return [[say(language, "pad.keep-cards"), say(language, "pad.on")]];
  if (message.notice !== "confirm")
    return [[say(language, "pad.on"), choose], ...copierKeyPages(copier?.key, viewer)];
  const confirm: TwoLines = [say(language, "pad.told.1"), say(language, "pad.told.2")];
  return jobs > 0 ? [confirm, [say(language, "pad.list.1", { n: jobs }), choose]] : [confirm];
}

/**
 * Display pages about prints that continue after their users have left, so that the next user knows that the
 * terminal is free to use.
 */
const backgroundPrintPages = (behind: readonly BackgroundPrint[] = [], viewer: Viewer): TwoLines[] =>
  behind.map(({ printer, impressions: out, expected: n, stopped }) => {
    const { language } = viewer;
    const fullText = say(language, "pad.behind", { out, n });
    const prints =
      fullText.length <= padColumns ? fullText : say(language, "pad.releasing.pages", { out, n });
    return [printerText(viewer, printer), stopped ? say(language, "pad.standing") : prints];
  });

/** Display pages that warn about a job's printer before the user confirms, and suggest another printer. */
function outlookPages(row: RowView, viewer: Viewer): TwoLines[] {
  const { printer, stopped, ruled = [], ruledActivity, nearest, sentTwice } = row;
  const { language } = viewer;
  const name = printerText(viewer, printer);
  const other = nearest?.here ? "pad.nearest" : "pad.nearest.elsewhere";
  return [
    ...restSentences(viewer, row.rest).flatMap((sentence) => sentencePages(sentence)),
    ...offerSentences(viewer, row).flatMap((sentence) => sentencePages(sentence)),
    ...(sentTwice ? sentencePages(say(language, "refused.job-sent-twice")) : []),
    ...(row.unverified ? sentencePages(say(language, "job.unverified.why")) : []),
    ...(stopped
      ? [[name, say(language, "pad.standing")] as const, ...sentencePages(reasonsText(viewer, stopped))]
      : []),
    ...sizeSentences(language, row.resized).flatMap((sentence) => sentencePages(sentence)),
    ...reflowSentences(language, row.reflow).flatMap((sentence) => sentencePages(sentence)),
    ...listOtherOmissions(row).map((option): TwoLines => [name, say(language, `pad.leaves-out.${option}`)]),
    ...(row.colorEstimated ? sentencePages(say(language, "job.color-estimated.short")) : []),
    ...ruled.flatMap((change) => sentencePages(say(language, `rule.becomes.${change}`))),
    ...(ruledActivity === undefined
      ? []
      : sentencePages(say(language, "rule.becomes.activity", { activity: ruledActivity }))),
    ...(nearest
      ? [
          amountPage(
            say(language, other, { printer: printerText(viewer, nearest.printer) }),
            nearest.price,
            viewer,
          ),
        ]
      : []),
  ];
}

/**
 * Display pages with the hint to tap the card again, and with the credit that will remain after printing. The
 * credit is left out if it is unlimited or too low.
 */
const remainingCreditPages = (
  { credit, takesCard }: Header & { takesCard?: true },
  total: Money,
  viewer: Viewer,
): TwoLines[] => [
  ...(takesCard
    ? [[say(viewer.language, "pad.card-again.1"), say(viewer.language, "pad.card-again.2")] as const]
    : []),
  ...(credit === undefined || total > credit
    ? []
    : [amountPage(say(viewer.language, "pad.remains"), money(credit - total), viewer)]),
];

/** Dots for typed digits, as many as there is room for beside the label. */
const digitDots = (digits: number): string => dots(Math.min(digits, 9));

function rowPage(row: RowView, before: string, viewer: Viewer): TwoLines {
  const { language } = viewer;
  if (row.away) return [`${before}${titleText(viewer, row.title)}`, shortAwayText(viewer, row.away)];
  if (row.lock) return [`${before}${titleText(viewer, row.title)}`, say(language, `lock.${row.lock}.short`)];
  if (row.sentTwice) return [`${before}${titleText(viewer, row.title)}`, say(language, "job.twice")];
  // Outside the list, a page of its own gives the warning, and this one the price.
  if (row.unverified && before !== "")
    return [`${before}${titleText(viewer, row.title)}`, say(language, "pad.unverified")];
  const cost =
    row.price !== undefined
      ? priceOrOfferedText(viewer, row)
      : say(
          language,
          row.refusal
            ? refusedPriceKey(row.refusal, "pad.impossible")
            : row.checking
              ? "pad.examining"
              : "pad.pricing",
        );
  const counted =
    row.impressions === undefined ? cost : say(language, "pad.pages", { n: row.impressions, price: cost });
  return [
    `${before}${titleText(viewer, row.title)}`,
    toPlainSpaces(counted).length <= padColumns ? counted : cost,
  ];
}

function listPages(screen: ScreenOf<"list">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const credit = creditPages(screen, viewer);
  const obstacle = noCopiesSentence(wordingOf(viewer), screen);
  const noCopies = obstacle ? sentencePages(obstacle) : [];
  const isOpen = screen.copied && !obstacle;
  const open: TwoLines[] = isOpen
    ? [[say(language, "screen.copier-open"), say(language, "pad.leave")]]
    : noCopies;
  const noColor = colorSentence(wordingOf(viewer), screen);
  if (noColor) open.push(...sentencePages(noColor));
  const { key, documents: [last] = [] } = screen.kept ?? {};
  const again: TwoLines[] =
    key && last ? [[`${key} ${say(language, "keys.again")}`, titleText(viewer, last.title)]] : [];
  const copier = [...(screen.forCopies ? [] : open), ...copierKeyPages(screen.copier?.key, viewer), ...again];
  const first = screen.forCopies ? open : [];
  const address = viewer.origin && shortAddressText(language, viewer.origin);
  if (screen.noPrinter)
    return [...first, ...sentencePages(say(language, "kiosk.printer.none")), ...copier, ...credit];
  if (screen.jobs === 0)
    return [
      ...first,
      [say(language, "pad.list.none"), say(language, "pad.leave")],
      ...copier,
      ...credit,
      ...(address ? sentencePages(`${say(language, "pad.list.fetch")} ${address}`) : []),
    ];
  return [
    ...first,
    ...(screen.unchosen ? [[say(language, "pad.unchosen.1"), say(language, "pad.unchosen.2")] as const] : []),
    [say(language, "pad.list.1", { n: screen.jobs }), say(language, "pad.list.2")],
    ...(screen.chosen > 0
      ? [
          [say(language, "pad.chosen", { n: screen.chosen }), priceText(viewer, screen.total)] as const,
          ...remainingCreditPages(screen, screen.total, viewer),
        ]
      : credit),
    ...screen.rows.map((row, index) => rowPage(row, `${row.chosen ? ">" : ""}${index + 1} `, viewer)),
    screen.pages > 1
      ? [`${screen.page}/${screen.pages}`, say(language, "pad.list.more")]
      : [say(language, "pad.print"), say(language, "pad.leave")],
    ...copier,
  ];
}

/** Pages that show a value below its name, as many as the value needs. */
const namedPages = (name: string, value: string): TwoLines[] =>
  wrapToCells(value, padColumns).map((line): TwoLines => [name, line]);

const choicePages = (screen: ScreenOf<"choices">, { language }: Viewer): TwoLines[] => [
  ...choiceSentences(screen, language).flatMap(([name, value]) => namedPages(name, value)),
  [screen.pages > 1 ? say(language, "pad.choices.more") : "", say(language, "pad.back")],
];

/** A change of size comes first, since few people wait for later pages before they press the key that prints. */
function sizeWarningPages(rows: readonly RowView[], { language }: Viewer): TwoLines[] {
  const [change] = rows.flatMap(({ resized = [] }) => resized);
  return change ? [[say(language, "pad.size-changes"), `${change.from} > ${change.to}`]] : [];
}

function jobPages(screen: ScreenOf<"job">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const { row, options, missing, repriced } = screen;
  const total = missing === undefined ? row.price : undefined;
  return [
    ...(repriced && row.price !== undefined
      ? [amountPage(say(language, "pad.repriced"), row.price, viewer)]
      : []),
    ...sizeWarningPages([row], viewer),
    rowPage(row, "", viewer),
    ...payerPages(screen, viewer),
    ...activityPages(screen, viewer),
    ...outlookPages(row, viewer),
    ...(total === undefined
      ? []
      : [
          [priceOrOfferedText(viewer, row), say(language, "pad.print-back")] as const,
          ...remainingCreditPages(screen, total, viewer),
        ]),
    ...obstacleTexts(viewer, row).flatMap((text) => sentencePages(text)),
    ...(row.refusal?.refused === "rule-approval-needed"
      ? sentencePages(say(language, "print-approval.ask.key"))
      : []),
    ...(row.lock ? [[say(language, `pad.secret.${row.lock}`), say(language, "pad.locked")] as const] : []),
    ...missingPages(screen, screen.cards ? "pad.by-card" : "pad.missing", viewer),
    ...wayTexts(screen, viewer).flatMap(sentencePages),
    ...(row.owner ? [] : [[say(language, "pad.copies"), String(options.copies)] as const]),
    ...(options.color
      ? [[say(language, "pad.color"), say(language, `color.short.${options.color}`)] as const]
      : []),
    ...(options.sides
      ? [[say(language, "pad.sides"), say(language, `sides.short.${options.sides}`)] as const]
      : []),
    ...(options.otherPrinter
      ? [[say(language, "pad.printer"), printerText(viewer, row.printer)] as const]
      : []),
    ...(options.finishing
      ? [[say(language, "pad.finishing"), say(language, `ticket.finishing.${options.finishing}`)] as const]
      : []),
    ...(options.pages === undefined
      ? []
      : [[say(language, "pad.pages.which"), options.pages || say(language, "ticket.pages.all")] as const]),
    ...(options.layout ? [[say(language, "pad.layout"), layoutText(viewer, options.layout)] as const] : []),
    ...(options.printOptions
      ? namedPages(say(language, "pad.print-options"), summarizeOptions(language, options.printOptions))
      : []),
    [row.owner ? "" : say(language, "pad.delete"), say(language, "pad.back")],
  ];
}

function basketPages(screen: ScreenOf<"basket">, viewer: Viewer): TwoLines[] {
  const { language } = viewer;
  const { rows, covered, missing } = screen;
  const refused = rows.filter((row) => row.refusal ?? row.obstacles);
  const outlooks = groupByHint(viewer, rows, ({ offer: _, ...row }) => [outlookPages(row, viewer)]).flatMap(
    ({ hint, names }) => (hint.length > 0 && names ? [...sentencePages(names), ...hint] : hint),
  );
  const ready = screen.impressions > 0 && (missing === undefined || covered !== undefined);
  const remove = say(language, screen.digitsChoose ? "pad.choose" : "pad.delete");
  const paid = covered ?? {
    count: rows.filter((row) => row.price !== undefined).length,
    total: screen.total,
  };
  return [
    ...(screen.repriced ? [amountPage(say(language, "pad.repriced"), screen.total, viewer)] : []),
    ...missingPages(screen, "pad.missing", viewer),
    ...sizeWarningPages(rows, viewer),
    ...(exceedOfferTogether(rows) ? sentencePages(say(language, "offer.together")) : []),
    ...offerSentences(viewer, sumOffered(rows)).flatMap((sentence) => sentencePages(sentence)),
    ...outlooks,
    ...(ready
      ? [
          amountPage(say(language, "pad.covered", { n: paid.count, of: rows.length }), paid.total, viewer),
          ...remainingCreditPages(screen, paid.total, viewer),
        ]
      : []),
    [ready ? say(language, "pad.print") : remove, say(language, "pad.back")],
    ...refused.flatMap((row) => [
      rowPage(row, "", viewer),
      ...obstacleTexts(viewer, row).flatMap((text) => sentencePages(text)),
    ]),
    [remove, screen.otherPrinter ? say(language, "pad.printer") : ""],
  ];
}

/** Returns the page to show after `turned` page turns, wrapping around. */
export const currentPage = (all: readonly TwoLines[], turned: number): TwoLines =>
  all[turned % Math.max(1, all.length)] ?? ["", ""];
