// Draws the job list, a single job and the basket as lines of a text screen. Pure.
import type { ColorMode } from "#domain/jobs/document.ts";
import { say } from "#words/index.ts";
import {
  exceedOfferTogether,
  isWhollyOffered,
  offerSentences,
  sumOffered,
  totalOrOfferedText,
} from "#words/money/offered-pages.ts";
import { hintSentences } from "#words/printing/document-hints.ts";
import { colorSentence, missingSentence, noCopiesSentence } from "#words/printing/photocopy-sentences.ts";
import { shortAddressText } from "#words/short-address.ts";
import type { Options, RowView, ScreenOf } from "../screen.ts";
import {
  costText,
  layoutText,
  obstacleTexts,
  outlookTexts,
  priceText,
  printerText,
  titleText,
  type Viewer,
} from "../viewer.ts";
import { wordingOf } from "../walk-up/walk-up-text.ts";
import { alignLeft, alignRight, cellWidth, sanitizeText, textColumns, wrapToCells } from "./cell-text.ts";
import { summarizeOptions } from "./option-text.ts";
import { activityLines, payerLines } from "./payer-text.ts";
import { wayTexts } from "./ways-text.ts";

/**
 * Returns a job's page counts for display. `each` is the number of pages of one copy, if that is a whole
 * number. It is shown instead of the total, because "6 pages × 2" would read as twelve.
 */
function pagesOf({ impressions, copies }: RowView): {
  impressions: number | undefined;
  each: number | undefined;
} {
  return {
    impressions,
    each: impressions !== undefined && impressions % copies === 0 ? impressions / copies : undefined,
  };
}

function rowLine(row: RowView, mark: string, viewer: Viewer): string {
  const { language } = viewer;
  const { impressions, each } = pagesOf(row);
  const pages = impressions === undefined ? "" : say(language, "screen.pages", { n: each ?? impressions });
  const copies =
    row.copies > 1 && (impressions === undefined || each !== undefined)
      ? say(language, "screen.copies-times", { n: row.copies })
      : "";
  const cost = costText(viewer, row);
  const rest = `${alignRight(pages, 12)}  ${alignLeft(copies, 6)}${alignLeft(say(language, row.color ? "screen.color" : "screen.mono"), 9)}${alignRight(cost, Math.max(10, cellWidth(cost)))}`;
  return `${mark}${alignLeft(titleText(viewer, row.title), textColumns - cellWidth(mark) - cellWidth(rest))}${rest}`;
}

export function listLines(screen: ScreenOf<"list">, viewer: Viewer): string[] {
  const { language } = viewer;
  const words = wordingOf(viewer);
  const obstacle = [noCopiesSentence(words, screen), colorSentence(words, screen)].join(" ").trim();
  const noCopies = obstacle ? ["", ...wrapToCells(obstacle, textColumns)] : [];
  if (screen.noPrinter)
    return [
      say(language, "kiosk.printer.none"),
      ...wrapToCells(say(language, "screen.list.no-printer"), textColumns),
      ...noCopies,
    ];
  if (screen.jobs === 0) {
    const address = viewer.origin && shortAddressText(language, viewer.origin);
    const hint = screen.cutOff
      ? say(language, "screen.list.cut-off")
      : address && say(language, "screen.list.fetch", { address });
    return [say(language, "screen.list.none"), ...(hint ? wrapToCells(hint, textColumns) : []), ...noCopies];
  }
  const { page, pages } = screen;
  const pageText = pages > 1 ? ` · ${say(language, "screen.list.page", { page, pages })}` : "";
  return [
    `${say(language, "screen.list", { n: screen.jobs })}${pageText}`,
    ...(screen.unchosen ? wrapToCells(say(language, "screen.unchosen"), textColumns) : []),
    "",
    ...screen.rows.map((row, index) => rowLine(row, `[${row.chosen ? "x" : " "}] ${index + 1}  `, viewer)),
    ...offerSentences(viewer, screen.rows.find(isWhollyOffered) ?? {}).flatMap((line) =>
      wrapToCells(line, textColumns),
    ),
    ...(screen.unlisted > 0 ? [say(language, "screen.list.unlisted", { n: screen.unlisted })] : []),
    ...(screen.chosen > 0
      ? ["", say(language, "screen.chosen", { n: screen.chosen, total: priceText(viewer, screen.total) })]
      : []),
    ...(screen.forCopies ? noCopies : []),
  ];
}

const colorText = ({ offers }: Options, color: ColorMode, { language }: Viewer): string =>
  say(
    language,
    offers === "color" ? "rule.keep-color" : offers === "black" ? "rule.do.black" : `color.${color}`,
  );

export function jobLines(screen: ScreenOf<"job">, viewer: Viewer): string[] {
  const { language } = viewer;
  const { row, options, missing, repriced } = screen;
  const option = (digit: number, name: string, value: string): string =>
    `  ${digit}  ${alignLeft(name, 16)} ${alignLeft(value, 50)}`;
  return [
    rowLine(row, "", viewer),
    "",
    ...(row.owner ? [] : [option(1, say(language, "screen.option.copies"), String(options.copies))]),
    ...(options.color
      ? [option(2, say(language, "screen.option.color"), colorText(options, options.color, viewer))]
      : []),
    ...(options.sides
      ? [option(3, say(language, "screen.option.sides"), say(language, `sides.${options.sides}`))]
      : []),
    ...(row.owner ? [] : [option(4, say(language, "screen.option.delete"), "")]),
    ...(options.otherPrinter
      ? [option(5, say(language, "screen.option.printer"), printerText(viewer, row.printer))]
      : []),
    ...(options.finishing
      ? [option(6, say(language, "ticket.finishing"), say(language, `ticket.finishing.${options.finishing}`))]
      : []),
    ...(options.pages === undefined
      ? []
      : [
          option(7, say(language, "screen.option.pages"), options.pages || say(language, "ticket.pages.all")),
        ]),
    ...(options.layout
      ? [option(8, say(language, "ticket.layout"), layoutText(viewer, options.layout))]
      : []),
    ...(options.printOptions
      ? [
          option(
            9,
            say(language, "screen.option.print-options"),
            summarizeOptions(language, options.printOptions),
          ),
        ]
      : []),
    ...payerLines(screen, viewer),
    ...activityLines(screen, viewer),
    ...(row.checking ? ["", ...wrapToCells(say(language, "screen.examining.hint"), textColumns)] : []),
    ...[...obstacleTexts(viewer, row), ...outlookTexts(viewer, row)].flatMap((line) => [
      "",
      ...wrapToCells(line, textColumns),
    ]),
    ...(missing === undefined
      ? []
      : ["", ...wrapToCells(missingSentence(wordingOf(viewer), screen, missing), textColumns)]),
    ...wayTexts(screen, viewer).flatMap((text) => wrapToCells(text, textColumns)),
    ...(repriced && row.price !== undefined
      ? [
          "",
          ...wrapToCells(
            say(language, "screen.repriced", { total: priceText(viewer, row.price) }),
            textColumns,
          ),
        ]
      : []),
    ...(screen.takesCard ? ["", ...wrapToCells(say(language, "screen.card-again"), textColumns)] : []),
    ...(row.refusal?.refused === "rule-approval-needed" ? ["", say(language, "print-approval.ask.key")] : []),
  ];
}

export function basketLines(screen: ScreenOf<"basket">, viewer: Viewer): string[] {
  const { language } = viewer;
  const { rows, covered, missing } = screen;
  const refused = rows.filter((row) => row.refusal ?? row.obstacles);
  return [
    say(language, "screen.chosen", { n: rows.length, total: totalOrOfferedText(viewer, screen.total, rows) }),
    ...(exceedOfferTogether(rows) ? wrapToCells(say(language, "offer.together"), textColumns) : []),
    "",
    ...rows.map((row) => rowLine(row, "  ", viewer)),
    ...refused.flatMap((row) => [
      "",
      ...wrapToCells(
        say(language, "screen.not-printable", { title: titleText(viewer, row.title) }),
        textColumns,
      ),
      ...obstacleTexts(viewer, row).flatMap((line) => wrapToCells(line, textColumns)),
    ]),
    ...[
      ...offerSentences(viewer, sumOffered(rows)),
      ...hintSentences(viewer, rows, ({ offer: _, ...row }) => outlookTexts(viewer, row)),
    ].flatMap((line) => wrapToCells(sanitizeText(line), textColumns)),
    ...(rows.some((row) => row.checking)
      ? ["", ...wrapToCells(say(language, "screen.examining.hint"), textColumns)]
      : []),
    ...(missing === undefined
      ? []
      : ["", ...wrapToCells(missingSentence(wordingOf(viewer), screen, missing), textColumns)]),
    ...(covered
      ? wrapToCells(
          say(language, "screen.covered", {
            n: covered.count,
            of: rows.length,
            total: priceText(viewer, covered.total),
          }),
          textColumns,
        )
      : []),
    ...(screen.repriced
      ? [
          "",
          ...wrapToCells(
            say(language, "screen.repriced", { total: priceText(viewer, screen.total) }),
            textColumns,
          ),
        ]
      : []),
    ...(screen.takesCard ? ["", ...wrapToCells(say(language, "screen.card-again"), textColumns)] : []),
  ];
}
