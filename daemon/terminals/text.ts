// Draws a screen as lines of text, at most eighty columns wide, for `quoin terminal`. Two lines of sixteen are in
// `daemon/terminals/two-lines.ts`. PURE.
import { unreachable } from "../domain/bug.ts";
import type { ColorMode } from "../domain/document.ts";
import { say } from "../words/index.ts";
import { effectSentences } from "../words/rule-effect.ts";
import { keysLine } from "./keys-line.ts";
import { left, legible, plainSpaces, right, width, wrap } from "./cell-text.ts";
import {
  behindTexts,
  dots,
  isUnknown,
  knownRefund,
  layoutText,
  messageText,
  costText,
  outlookTexts,
  price,
  printerText,
  problemText,
  type Viewer,
  reasonsText,
  reviewText,
  titleText,
  unknownOf,
  whyText,
} from "./viewer.ts";
import type { EndedView, Header, Options, RowView, Screen, ScreenOf } from "./screen.ts";
import { choiceLines, summarizeOptions } from "./option-text.ts";

export const columns = 80;

/** Lines of a screen: state, contents, and as the last line the meaning of the keys. */
export function textLines(screen: Screen, reader: Viewer): string[] {
  const keys = keysLine(screen, reader);
  const lines = [
    ...heading(screen, reader),
    ...drawn(screen, reader),
    ...(keys === "" ? [] : ["", ...wrap(keys.replaceAll("   ", "\u00a0\u00a0 "), columns)]),
  ];
  return lines.map((line) => plainSpaces(line).trimEnd());
}

function heading(screen: Screen, reader: Viewer): string[] {
  if (screen.state === "countdown") return heading(screen.under, reader);
  const name = "terminal" in screen ? `Quoin · ${legible(screen.terminal)}` : "Quoin";
  const credit = "credit" in screen ? ` · ${creditText(screen, reader)}` : "";
  const coins =
    "coins" in screen && screen.coins
      ? ` · ${say(reader.language, "screen.coins", { amount: price(reader, screen.coins.amount) })}`
      : "";
  const copied = "copied" in screen && screen.copied ? ` · ${copiedText(screen.copied, reader)}` : "";
  const who = "person" in screen ? `${legible(screen.person)}${credit}${coins}${copied}` : "";
  return [
    left(name, columns - 1 - Math.min(width(who), 60)) + " " + right(who, Math.min(width(who), 60)),
    "─".repeat(columns),
    "",
  ];
}

const copiedText = ({ pages, amount }: NonNullable<Header["copied"]>, reader: Viewer): string =>
  pages === 0
    ? say(reader.language, "screen.copier-open")
    : say(reader.language, "screen.copied", { n: pages, amount: price(reader, amount) });

const creditText = ({ credit }: Header, reader: Viewer): string =>
  credit === undefined ? "" : say(reader.language, "screen.credit", { credit: price(reader, credit) });

const pinLines = ({ problem, digits }: ScreenOf<"pin">, reader: Viewer): string[] => [
  ...(problem ? [...wrap(problemText(reader, problem), columns), ""] : []),
  ...wrap(say(reader.language, "screen.pin", { dots: dots(digits) }), columns),
];

function deletingLines({ busy, titles }: ScreenOf<"deleting">, reader: Viewer): string[] {
  const heading = busy
    ? say(reader.language, "screen.deleting.busy")
    : say(reader.language, "screen.deleting", { n: titles.length });
  return [
    ...wrap(heading, columns),
    ...titles.map((title) => `  ${left(titleText(reader, title), columns - 2)}`),
  ];
}

function drawn(screen: Screen, reader: Viewer): string[] {
  const { language } = reader;
  const text = (sentence: string): string[] => wrap(sentence, columns);
  switch (screen.state) {
    case "idle":
      return idleLines(screen, reader);
    case "identify":
      return [
        ...text(say(language, "screen.identify", { queue: legible(screen.queue) })),
        "",
        ...idleLines(screen, reader),
      ];
    case "code":
      return text(say(language, "screen.code", { dots: dots(screen.digits) }));
    case "checking":
      return text(say(language, "screen.checking"));
    case "pin":
      return pinLines(screen, reader);
    case "message":
    case "notice":
      return text(problemText(reader, screen.problem));
    case "opening":
      return text(say(language, "screen.opening", { person: legible(screen.person) }));
    case "told":
      return [
        ...text(say(language, "told.of", { place: screen.place, of: screen.of })),
        "",
        ...text(messageText(reader, screen.message)),
      ];
    case "list":
      return listLines(screen, reader);
    case "job":
      return jobLines(screen, reader);
    case "copies":
    case "pages":
      return text(numberText(screen, reader));
    case "choices":
      return choiceLines(screen, language);
    case "secret":
      return secretLines(screen, reader);
    case "basket":
      return basketLines(screen, reader);
    case "change":
      return text(changeText(screen, reader));
    case "card-sale":
      return text(saleText(screen, reader));
    case "paying":
      return text(say(language, "screen.paying", { amount: price(reader, screen.amount) }));
    case "deleting":
      return deletingLines(screen, reader);
    case "releasing":
    case "stopped":
      return printingLines(screen, reader);
    case "price-changed":
      return text(newPrice(screen, reader));
    case "question":
      return questionLines(screen, reader);
    case "result":
      return resultLines(screen, reader);
    case "countdown":
      return [
        ...text(say(language, "screen.countdown", { n: screen.seconds })),
        "",
        ...drawn(screen.under, reader),
      ];
    default:
      return unreachable(screen);
  }
}

/** Text of the screen for change, with the code for what could not be given in coins. */
export const changeText = ({ code, amount, problem }: ScreenOf<"change">, reader: Viewer): string => {
  const change =
    code === undefined || amount === undefined
      ? say(reader.language, "screen.change")
      : say(reader.language, "screen.change.code", { code, amount: price(reader, amount) });
  return problem ? `${problemText(reader, problem)} ${change}` : change;
};

/** Text of the screen that sells a card. */
export function saleText(
  { price: total, busy, ready, login, balance }: ScreenOf<"card-sale">,
  reader: Viewer,
): string {
  const { language } = reader;
  if (busy) return say(language, "screen.card-sale.busy");
  if (login !== undefined && balance !== undefined)
    return say(language, "screen.card-sale.sold", { login, credit: price(reader, balance) });
  if (ready) return say(language, "screen.card-sale.ready");
  return total > 0
    ? say(language, "screen.card-sale", { price: price(reader, total) })
    : say(language, "screen.card-sale.free");
}

const secretLines = (
  { problem, busy, lock, title, digits }: ScreenOf<"secret">,
  reader: Viewer,
): string[] => [
  ...(problem ? [...wrap(problemText(reader, problem), columns), ""] : []),
  ...wrap(
    say(reader.language, busy ? "screen.secret.busy" : `screen.secret.${lock}`, {
      title: titleText(reader, title),
    }),
    columns,
  ),
  ...(digits > 0 ? [dots(digits)] : []),
];

function numberText(screen: ScreenOf<"copies" | "pages">, reader: Viewer): string {
  const said = { title: titleText(reader, screen.title), digits: screen.digits || `[${screen.now}]` };
  if (screen.state === "copies") return say(reader.language, "screen.copies", said);
  const { from } = screen;
  return from === undefined
    ? say(reader.language, "screen.pages.from", said)
    : say(reader.language, "screen.pages.to", { ...said, from });
}

function idleLines(
  { printers, behind, cutOff }: Pick<ScreenOf<"idle">, "printers" | "behind" | "cutOff">,
  reader: Viewer,
): string[] {
  const names = printers.map((printer) => printerText(reader, printer)).join(", ");
  const beside =
    names === "" ? [] : [say(reader.language, "screen.idle.printers", { n: printers.length, names })];
  const alone = cutOff ? [say(reader.language, "screen.idle.cut-off")] : [];
  return [say(reader.language, "screen.idle"), ...alone, ...beside, ...behindTexts(reader, behind)].flatMap(
    (line) => wrap(line, columns),
  );
}

const questionLines = (screen: ScreenOf<"question">, reader: Viewer): string[] => [
  ...wrap(questionText(screen, reader), columns),
  ...(screen.choices ?? []).map((choice, i) => `  ${i + 1}  ${left(choice, columns - 5)}`),
];

/** Question about a document: the words of a rule, for which activity it is, or an extra field. */
export const questionText = (
  { title, text, choices, copies }: ScreenOf<"question">,
  reader: Viewer,
): string =>
  choices && text === ""
    ? copies
      ? say(reader.language, "screen.copy-activity")
      : say(reader.language, "screen.activity", { title: titleText(reader, title) })
    : text || say(reader.language, "refused.rule-asks");

function newPrice(
  { title, printer, before, total, effect }: ScreenOf<"price-changed">,
  reader: Viewer,
): string {
  const { language } = reader;
  const facts = {
    title: titleText(reader, title),
    printer: printerText(reader, printer),
    total: price(reader, total),
  };
  if (effect)
    return [say(language, "screen.rules-changed", facts), ...effectSentences(language, effect)].join(" ");
  return say(language, "screen.price-changed", { ...facts, before: price(reader, before) });
}

/** `each`: the pages of one copy, where copies come out whole: "6 pages × 2" would read as twelve. */
function pagesOf({ impressions, copies }: RowView): {
  impressions: number | undefined;
  each: number | undefined;
} {
  return {
    impressions,
    each: impressions !== undefined && impressions % copies === 0 ? impressions / copies : undefined,
  };
}

function rowLine(row: RowView, mark: string, reader: Viewer): string {
  const { language } = reader;
  const { impressions, each } = pagesOf(row);
  const pages = impressions === undefined ? "" : say(language, "screen.pages", { n: each ?? impressions });
  const copies =
    row.copies > 1 && (impressions === undefined || each !== undefined)
      ? say(language, "screen.copies-times", { n: row.copies })
      : "";
  const cost = costText(reader, row);
  const rest = `${right(pages, 12)}  ${left(copies, 6)}${left(say(language, row.color ? "screen.color" : "screen.mono"), 9)}${right(cost, Math.max(10, width(cost)))}`;
  return `${mark}${left(titleText(reader, row.title), columns - width(mark) - width(rest))}${rest}`;
}

function listLines(screen: ScreenOf<"list">, reader: Viewer): string[] {
  const { language } = reader;
  if (screen.jobs === 0) return wrap(say(language, "screen.list.none"), columns);
  const { page, pages } = screen;
  const where = pages > 1 ? ` · ${say(language, "screen.list.page", { page, pages })}` : "";
  return [
    `${say(language, "screen.list", { n: screen.jobs })}${where}`,
    ...(screen.unchosen ? wrap(say(language, "screen.unchosen"), columns) : []),
    "",
    ...screen.rows.map((row, index) => rowLine(row, `[${row.chosen ? "x" : " "}] ${index + 1}  `, reader)),
    ...(screen.unlisted > 0 ? [say(language, "screen.list.unlisted", { n: screen.unlisted })] : []),
    ...(screen.chosen > 0
      ? ["", say(language, "screen.chosen", { n: screen.chosen, total: price(reader, screen.total) })]
      : []),
  ];
}

const colorText = ({ offers }: Options, color: ColorMode, { language }: Viewer): string =>
  say(
    language,
    offers === "color" ? "rule.keep-color" : offers === "black" ? "rule.do.black" : `color.${color}`,
  );

function jobLines(screen: ScreenOf<"job">, reader: Viewer): string[] {
  const { language } = reader;
  const { row, options, missing, repriced } = screen;
  const option = (digit: number, name: string, value: string): string =>
    `  ${digit}  ${left(name, 16)} ${left(value, 50)}`;
  return [
    rowLine(row, "", reader),
    "",
    ...(row.owner ? [] : [option(1, say(language, "screen.option.copies"), String(options.copies))]),
    ...(options.color
      ? [option(2, say(language, "screen.option.color"), colorText(options, options.color, reader))]
      : []),
    ...(options.sides
      ? [option(3, say(language, "screen.option.sides"), say(language, `sides.${options.sides}`))]
      : []),
    ...(row.owner ? [] : [option(4, say(language, "screen.option.delete"), "")]),
    ...(options.otherPrinter
      ? [option(5, say(language, "screen.option.printer"), printerText(reader, row.printer))]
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
      ? [option(8, say(language, "ticket.layout"), layoutText(reader, options.layout))]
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
    ...(row.checking ? ["", ...wrap(say(language, "screen.examining.hint"), columns)] : []),
    ...(row.refusal ? ["", ...wrap(problemText(reader, row.refusal), columns)] : []),
    ...outlookTexts(reader, row).flatMap((line) => ["", ...wrap(line, columns)]),
    ...(missing === undefined
      ? []
      : ["", ...wrap(say(language, "screen.missing", { missing: price(reader, missing) }), columns)]),
    ...(repriced && row.price !== undefined
      ? ["", ...wrap(say(language, "screen.repriced", { total: price(reader, row.price) }), columns)]
      : []),
    ...(screen.takesCard ? ["", ...wrap(say(language, "screen.card-again"), columns)] : []),
  ];
}

function basketLines(screen: ScreenOf<"basket">, reader: Viewer): string[] {
  const { language } = reader;
  const { rows, covered, missing } = screen;
  const refused = rows.filter((row) => row.refusal);
  return [
    say(language, "screen.chosen", { n: rows.length, total: price(reader, screen.total) }),
    "",
    ...rows.map((row) => rowLine(row, "  ", reader)),
    ...refused.flatMap((row) => [
      "",
      ...wrap(say(language, "screen.not-printable", { title: titleText(reader, row.title) }), columns),
      ...(row.refusal ? wrap(problemText(reader, row.refusal), columns) : []),
    ]),
    ...new Set(rows.flatMap((row) => outlookTexts(reader, row)).flatMap((line) => wrap(line, columns))),
    ...(rows.some((row) => row.checking)
      ? ["", ...wrap(say(language, "screen.examining.hint"), columns)]
      : []),
    ...(missing === undefined
      ? []
      : ["", ...wrap(say(language, "screen.missing", { missing: price(reader, missing) }), columns)]),
    ...(covered
      ? wrap(
          say(language, "screen.covered", {
            n: covered.count,
            of: rows.length,
            total: price(reader, covered.total),
          }),
          columns,
        )
      : []),
    ...(screen.repriced
      ? ["", ...wrap(say(language, "screen.repriced", { total: price(reader, screen.total) }), columns)]
      : []),
    ...(screen.takesCard ? ["", ...wrap(say(language, "screen.card-again"), columns)] : []),
  ];
}

function printingLines(screen: ScreenOf<"releasing" | "stopped">, reader: Viewer): string[] {
  const { language } = reader;
  const { place, of, impressions, expected } = screen;
  const out =
    impressions === undefined
      ? []
      : wrap(say(language, "screen.releasing.pages", { out: impressions, n: expected }), columns);
  const state = (): string => {
    if (screen.stopping) return say(language, "screen.releasing.stopping");
    if (screen.state === "stopped")
      return say(language, "screen.stopped", { reasons: reasonsText(reader, screen.reasons) });
    if (screen.progress === "printing") return "";
    if (screen.progress !== "waiting") return say(language, "screen.releasing.sending");
    const many = screen.ahead !== undefined && screen.ahead > 1;
    return many
      ? say(language, "screen.releasing.ahead", { n: screen.ahead ?? 0 })
      : say(language, "screen.releasing.waiting");
  };
  return [
    ...wrap(
      say(language, "screen.releasing", { place, of, printer: printerText(reader, screen.printer) }),
      columns,
    ),
    `  ${left(titleText(reader, screen.title), columns - 2)}`,
    "",
    ...out,
    ...(state() === "" ? [] : wrap(state(), columns)),
    ...(screen.state === "stopped"
      ? wrap(say(language, screen.keeps ? "screen.stopped.keeps" : "screen.stopped.hint"), columns)
      : []),
    ...(screen.progress === "waiting" && screen.reasons.length > 0 && !screen.stopping
      ? wrap(
          say(language, "screen.releasing.standstill", { reasons: reasonsText(reader, screen.reasons) }),
          columns,
        )
      : []),
  ];
}

function resultLines(screen: ScreenOf<"result">, reader: Viewer): string[] {
  const { language } = reader;
  const { impressions, charged, waiting, sealed } = screen;
  const refunded = knownRefund(screen.ended);
  const unknown = unknownOf(screen.ended);
  const nothing =
    unknown > 0
      ? say(language, "screen.result.unknown", { n: unknown })
      : say(language, "screen.result.none");
  return [
    ...(impressions === 0 && charged === 0
      ? wrap(nothing, columns)
      : [say(language, "screen.result.printed", { n: impressions, charged: price(reader, charged) })]),
    ...(refunded > 0
      ? wrap(say(language, "screen.result.refunded", { refunded: price(reader, refunded) }), columns)
      : []),
    "",
    ...screen.ended.flatMap((ended) => endedLines(ended, reader)),
    ...(sealed ? ["", ...wrap(say(language, "screen.result.sealed"), columns)] : []),
    ...(waiting > 0 ? ["", say(language, "screen.result.waiting", { n: waiting })] : []),
  ];
}

function endedLines(ended: EndedView, reader: Viewer): string[] {
  const { language } = reader;
  const title = titleText(reader, ended.title);
  if (ended.problem)
    return [
      `  ${left(title, columns - 2)}`,
      ...wrap(problemText(reader, ended.problem), columns - 4).map((line) => `    ${line}`),
    ];
  const cost = ended.charged === undefined ? "" : price(reader, ended.charged);
  const came = ended.waits
    ? say(language, ended.impressions === undefined ? "screen.result.kept" : "screen.result.waits")
    : isUnknown(ended)
      ? say(language, "screen.result.unsure")
      : say(language, "screen.result.partly", { out: ended.impressions ?? 0, n: ended.expected });
  const review = ended.waits
    ? whyText(reader, ended.printer, ended.reasons)
    : reviewText(reader, ended.review);
  const rest = `  ${came}  ${right(cost, Math.max(10, width(cost)))}`;
  return [
    `  ${left(title, columns - 2 - width(rest))}${rest}`,
    ...(review === "" ? [] : wrap(review, columns - 4).map((line) => `    ${line}`)),
  ];
}
