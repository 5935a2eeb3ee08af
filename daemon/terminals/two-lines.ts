// Draws a screen as pages of two lines of sixteen cells, for a keypad with a small display: line 1 the state, line 2 the keys. Longer text
// is turned page by page; nothing is left out. PURE.
import { unreachable } from "../domain/bug.ts";
import { changeText, questionText, saleText } from "./text.ts";
import { type Money, money } from "../domain/money.ts";
import { say } from "../words/index.ts";
import { effectSentences } from "../words/rule-effect.ts";
import { cut, plainSpaces, wrap } from "./cell-text.ts";
import {
  awayBriefly,
  dots,
  layoutText,
  isUnknown,
  knownRefund,
  messageText,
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
import type { BackgroundPrint, EndedView, Header, RowView, Screen, ScreenOf } from "./screen.ts";
import { choiceSentences, summarizeOptions } from "./option-text.ts";
import { choicesOnPage } from "./states.ts";

export const padColumns = 16;

export type TwoLines = readonly [string, string];

/** Draws a screen as at least one page. The first says where the user is and what the keys do. */
export function twoLinePages(screen: Screen, reader: Viewer): readonly TwoLines[] {
  const pages = drawn(screen, reader).map(([first, second]): TwoLines => [fitted(first), fitted(second)]);
  return pages.length > 0 ? pages : [["", ""]];
}

const fitted = (line: string): string => plainSpaces(cut(line, padColumns));

/** A sentence, two lines at a time. */
function pages(sentence: string): TwoLines[] {
  const lines = wrap(sentence, padColumns);
  return lines.flatMap((line, index): TwoLines[] =>
    index % 2 === 0 ? [[line, lines[index + 1] ?? ""]] : [],
  );
}

const idlePages = (screen: ScreenOf<"idle">, reader: Viewer): TwoLines[] => [
  [say(reader.language, "pad.idle.1"), say(reader.language, "pad.idle.2")],
  ...(screen.cutOff ? pages(say(reader.language, "pad.idle.cut-off")) : []),
  ...(screen.sellsCards === undefined
    ? []
    : [[say(reader.language, "pad.buy-card.1"), say(reader.language, "pad.buy-card.2")] as const]),
  ...behindPages(screen.behind, reader),
];

function drawn(screen: Screen, reader: Viewer): TwoLines[] {
  const { language } = reader;
  switch (screen.state) {
    case "idle":
      return idlePages(screen, reader);
    case "identify":
      return [[say(language, "pad.identify"), screen.queue], ...behindPages(screen.behind, reader)];
    case "code":
      return [[say(language, "pad.code", { dots: typed(screen.digits) }), say(language, "pad.entry")]];
    case "checking":
      return [[say(language, "pad.checking.1"), say(language, "pad.checking.2")]];
    case "pin": {
      const prompt: TwoLines = [
        say(language, "pad.pin", { dots: typed(screen.digits) }),
        say(language, "pad.entry"),
      ];
      // The problem disappears when the user types again.
      return screen.problem && screen.digits === 0
        ? [...pages(problemText(reader, screen.problem)), prompt]
        : [prompt];
    }
    case "message":
      return pages(problemText(reader, screen.problem));
    case "notice":
      return noticePages(screen, reader);
    case "opening":
      return [[say(language, "pad.opening.1"), screen.person]];
    case "told":
      return [...pages(messageText(reader, screen.message)), ...toldKeys(screen, reader)];
    case "list":
      return listPages(screen, reader);
    case "job":
      return jobPages(screen, reader);
    case "copies":
    case "pages":
      return [numberPage(screen, reader)];
    case "choices":
      return choicePages(screen, reader);
    case "secret":
      return secretPages(screen, reader);
    case "basket":
      return basketPages(screen, reader);
    case "change":
      return [
        ...pages(changeText(screen, reader)),
        ...(screen.code === undefined ? [] : [[screen.code, ""] as const]),
      ];
    case "card-sale":
      return salePages(screen, reader);
    case "paying":
      return [amount(say(language, "pad.paying"), screen.amount, reader)];
    case "deleting":
      return [deletingPage(screen, reader)];
    case "releasing":
    case "stopped":
      return printingPages(screen, reader);
    case "price-changed":
      return newPricePages(screen, reader);
    case "question":
      return questionPages(screen, reader);
    case "result":
      return resultPages(screen, reader);
    case "countdown":
      return [[say(language, "pad.countdown.1", { n: screen.seconds }), say(language, "pad.countdown.2")]];
    default:
      return unreachable(screen);
  }
}

const salePages = (screen: ScreenOf<"card-sale">, reader: Viewer): TwoLines[] => [
  ...pages(saleText(screen, reader)),
  ...(screen.ready
    ? [[say(reader.language, "pad.card-sale.1"), say(reader.language, "pad.card-sale.2")] as const]
    : []),
];

const deletingPage = ({ busy, titles }: ScreenOf<"deleting">, { language }: Viewer): TwoLines =>
  busy
    ? [say(language, "pad.deleting.busy"), ""]
    : [say(language, "pad.deleting.1", { n: titles.length }), say(language, "pad.deleting.2")];

const newPricePages = (
  { total, title, printer, effect }: ScreenOf<"price-changed">,
  reader: Viewer,
): TwoLines[] => [
  amount(say(reader.language, effect ? "pad.rules-changed" : "pad.repriced"), total, reader),
  ...(effect ? effectSentences(reader.language, effect) : []).flatMap((sentence) => pages(sentence)),
  [titleText(reader, title), printerText(reader, printer)],
  [say(reader.language, "pad.price-changed.1"), say(reader.language, "pad.price-changed.2")],
];

/** The question, then each activity with its digit, or the keys for yes and no. */
function questionPages(screen: ScreenOf<"question">, reader: Viewer): TwoLines[] {
  const { language } = reader;
  const more = (screen.total ?? 0) > choicesOnPage;
  const keys = screen.copies ? "pad.copy-activity" : "pad.activity";
  const choices = screen.choices?.map(
    (choice, i): TwoLines => [`${i + 1} ${choice}`, say(language, more ? `${keys}.more` : keys)],
  );
  const yesOrNo: TwoLines = [say(language, "pad.price-changed.1"), say(language, "pad.price-changed.2")];
  return [...pages(questionText(screen, reader)), ...(choices ?? [yesOrNo])];
}

const noticePages = ({ problem, jobs }: ScreenOf<"notice">, reader: Viewer): TwoLines[] => [
  ...pages(problemText(reader, problem)),
  [say(reader.language, "pad.back"), jobs > 0 ? say(reader.language, "pad.list.2") : ""],
];

function numberPage(screen: ScreenOf<"copies" | "pages">, { language }: Viewer): TwoLines {
  const asked =
    screen.state === "copies"
      ? "pad.copies.1"
      : screen.from === undefined
        ? "pad.pages.from"
        : "pad.pages.to";
  return [
    say(language, asked, { digits: screen.digits || `[${screen.now}]` }),
    say(language, "pad.copies.2"),
  ];
}

function secretPages({ busy, lock, digits, problem }: ScreenOf<"secret">, reader: Viewer): TwoLines[] {
  const { language } = reader;
  if (busy) return [[say(language, "pad.secret.busy"), ""]];
  const prompt: TwoLines = [
    say(language, `pad.secret.${lock}`),
    digits === 0 ? say(language, "pad.entry") : typed(digits),
  ];
  return problem && digits === 0 ? [...pages(problemText(reader, problem)), prompt] : [prompt];
}

/** Meaning of *, with a hint that the list's keys work already. */
function toldKeys({ message, jobs }: ScreenOf<"told">, { language }: Viewer): TwoLines[] {
  const choose = jobs > 0 ? say(language, "pad.list.2") : "";
  if (message.notice !== "confirm") return [[say(language, "pad.on"), choose]];
  const confirm: TwoLines = [say(language, "pad.told.1"), say(language, "pad.told.2")];
  return jobs > 0 ? [confirm, [say(language, "pad.list.1", { n: jobs }), choose]] : [confirm];
}

/** Note about prints of users who left: the next one can begin. */
const behindPages = (behind: readonly BackgroundPrint[] = [], reader: Viewer): TwoLines[] =>
  behind.map(({ printer, impressions: out, expected: n, stopped }) => {
    const { language } = reader;
    const goesOn = say(language, "pad.behind", { out, n });
    const prints = goesOn.length <= padColumns ? goesOn : say(language, "pad.releasing.pages", { out, n });
    return [printerText(reader, printer), stopped ? say(language, "pad.standing") : prints];
  });

/** Warnings about a row's printer before a user confirms, and where the row could go instead. */
function outlookPages(row: RowView, reader: Viewer): TwoLines[] {
  const { printer, stopped, leavesOut = [], ruled = [], ruledActivity, nearest, away, sentTwice } = row;
  const { language } = reader;
  const name = printerText(reader, printer);
  const other = nearest?.here ? "pad.nearest" : "pad.nearest.elsewhere";
  return [
    ...(sentTwice ? pages(say(language, "job.twice.why")) : []),
    ...(away ? pages(say(language, "job.away.why", { box: away.box })) : []),
    ...(stopped
      ? [[name, say(language, "pad.standing")] as const, ...pages(reasonsText(reader, stopped))]
      : []),
    ...leavesOut.map((what): TwoLines => [name, say(language, `pad.leaves-out.${what}`)]),
    ...ruled.flatMap((change) => pages(say(language, `rule.becomes.${change}`))),
    ...(ruledActivity === undefined
      ? []
      : pages(say(language, "rule.becomes.activity", { activity: ruledActivity }))),
    ...(nearest
      ? [
          amount(
            say(language, other, { printer: printerText(reader, nearest.printer) }),
            nearest.price,
            reader,
          ),
        ]
      : []),
  ];
}

/** Other way to confirm, and the credit that is left afterwards; empty for users who need none, or have too little. */
const remains = (
  { credit, takesCard }: Header & { takesCard?: true },
  total: Money,
  reader: Viewer,
): TwoLines[] => [
  ...(takesCard
    ? [[say(reader.language, "pad.card-again.1"), say(reader.language, "pad.card-again.2")] as const]
    : []),
  ...(credit === undefined || total > credit
    ? []
    : [amount(say(reader.language, "pad.remains"), money(credit - total), reader)]),
];

/** Dots for typed digits, as many as there is room for beside the label. */
const typed = (digits: number): string => dots(Math.min(digits, 9));

/** An amount is never cut: it has a line of its own. */
const amount = (label: string, sum: Money, reader: Viewer): TwoLines => [label, price(reader, sum)];

function rowPage(row: RowView, before: string, reader: Viewer): TwoLines {
  const { language } = reader;
  if (row.away) return [`${before}${titleText(reader, row.title)}`, awayBriefly(reader, row.away)];
  if (row.lock) return [`${before}${titleText(reader, row.title)}`, say(language, `lock.${row.lock}.short`)];
  if (row.sentTwice) return [`${before}${titleText(reader, row.title)}`, say(language, "job.twice")];
  const cost =
    row.price !== undefined
      ? price(reader, row.price)
      : say(language, row.refusal ? "pad.impossible" : row.checking ? "pad.examining" : "pad.pricing");
  const counted =
    row.impressions === undefined ? cost : say(language, "pad.pages", { n: row.impressions, price: cost });
  return [
    `${before}${titleText(reader, row.title)}`,
    plainSpaces(counted).length <= padColumns ? counted : cost,
  ];
}

function listPages(screen: ScreenOf<"list">, reader: Viewer): TwoLines[] {
  const { language } = reader;
  const credit =
    screen.credit === undefined ? [] : [amount(say(language, "pad.credit"), screen.credit, reader)];
  if (screen.jobs === 0) return [[say(language, "pad.list.none"), say(language, "pad.leave")], ...credit];
  return [
    ...(screen.unchosen ? [[say(language, "pad.unchosen.1"), say(language, "pad.unchosen.2")] as const] : []),
    [say(language, "pad.list.1", { n: screen.jobs }), say(language, "pad.list.2")],
    ...(screen.chosen > 0
      ? [
          [say(language, "pad.chosen", { n: screen.chosen }), price(reader, screen.total)] as const,
          ...remains(screen, screen.total, reader),
        ]
      : credit),
    ...screen.rows.map((row, index) => rowPage(row, `${row.chosen ? ">" : ""}${index + 1} `, reader)),
    screen.pages > 1
      ? [`${screen.page}/${screen.pages}`, say(language, "pad.list.more")]
      : [say(language, "pad.print"), say(language, "pad.leave")],
  ];
}

/** A value below its name, on as many pages as it needs. */
const namedPages = (name: string, value: string): TwoLines[] =>
  wrap(value, padColumns).map((line): TwoLines => [name, line]);

const choicePages = (screen: ScreenOf<"choices">, { language }: Viewer): TwoLines[] => [
  ...choiceSentences(screen, language).flatMap(([name, value]) => namedPages(name, value)),
  [screen.pages > 1 ? say(language, "pad.choices.more") : "", say(language, "pad.back")],
];

function jobPages(screen: ScreenOf<"job">, reader: Viewer): TwoLines[] {
  const { language } = reader;
  const { row, options, missing, repriced } = screen;
  const total = missing === undefined ? row.price : undefined;
  return [
    ...(repriced && row.price !== undefined
      ? [amount(say(language, "pad.repriced"), row.price, reader)]
      : []),
    rowPage(row, "", reader),
    ...outlookPages(row, reader),
    ...(total === undefined
      ? []
      : [
          [price(reader, total), say(language, "pad.print-back")] as const,
          ...remains(screen, total, reader),
        ]),
    ...(row.refusal ? pages(problemText(reader, row.refusal)) : []),
    ...(row.lock ? [[say(language, `pad.secret.${row.lock}`), say(language, "pad.locked")] as const] : []),
    ...(missing === undefined
      ? []
      : [amount(say(language, screen.cards ? "pad.by-card" : "pad.missing"), missing, reader)]),
    ...(row.owner ? [] : [[say(language, "pad.copies"), String(options.copies)] as const]),
    ...(options.color
      ? [[say(language, "pad.color"), say(language, `color.short.${options.color}`)] as const]
      : []),
    ...(options.sides
      ? [[say(language, "pad.sides"), say(language, `sides.short.${options.sides}`)] as const]
      : []),
    ...(options.otherPrinter
      ? [[say(language, "pad.printer"), printerText(reader, row.printer)] as const]
      : []),
    ...(options.finishing
      ? [[say(language, "pad.finishing"), say(language, `ticket.finishing.${options.finishing}`)] as const]
      : []),
    ...(options.pages === undefined
      ? []
      : [[say(language, "pad.pages.which"), options.pages || say(language, "ticket.pages.all")] as const]),
    ...(options.layout ? [[say(language, "pad.layout"), layoutText(reader, options.layout)] as const] : []),
    ...(options.printOptions
      ? namedPages(say(language, "pad.print-options"), summarizeOptions(language, options.printOptions))
      : []),
    [row.owner ? "" : say(language, "pad.delete"), say(language, "pad.back")],
  ];
}

function basketPages(screen: ScreenOf<"basket">, reader: Viewer): TwoLines[] {
  const { language } = reader;
  const { rows, covered, missing } = screen;
  const refused = rows.filter((row) => row.refusal);
  const outlooks = rows.flatMap((row) => outlookPages(row, reader));
  const ready = screen.impressions > 0 && (missing === undefined || covered !== undefined);
  const remove = say(language, screen.digitsChoose ? "pad.choose" : "pad.delete");
  const paid = covered ?? {
    count: rows.filter((row) => row.price !== undefined).length,
    total: screen.total,
  };
  return [
    ...(screen.repriced ? [amount(say(language, "pad.repriced"), screen.total, reader)] : []),
    ...(missing === undefined ? [] : [amount(say(language, "pad.missing"), missing, reader)]),
    ...outlooks.filter((page, place) => outlooks.findIndex((one) => one.join() === page.join()) === place),
    ...(ready
      ? [
          amount(say(language, "pad.covered", { n: paid.count, of: rows.length }), paid.total, reader),
          ...remains(screen, paid.total, reader),
        ]
      : []),
    [ready ? say(language, "pad.print") : remove, say(language, "pad.back")],
    ...refused.flatMap((row) => [
      rowPage(row, "", reader),
      ...(row.refusal ? pages(problemText(reader, row.refusal)) : []),
    ]),
    [remove, screen.otherPrinter ? say(language, "pad.printer") : ""],
  ];
}

function printingPages(screen: ScreenOf<"releasing" | "stopped">, reader: Viewer): TwoLines[] {
  const { language } = reader;
  const { place, of, impressions: out, expected: n } = screen;
  const first = say(language, "pad.releasing.1", { place, of });
  const count = out === undefined ? undefined : say(language, "pad.releasing.pages", { out, n });
  if (screen.stopping) return [[first, say(language, "pad.releasing.stopping")]];
  if (screen.state === "stopped") {
    return [
      [
        say(language, "pad.stopped"),
        say(language, screen.mayStop ? "pad.stopped.offer" : "pad.stopped.leave"),
      ],
      ...pages(reasonsText(reader, screen.reasons)),
      ...(screen.keeps ? pages(say(language, "pad.stopped.keeps")) : []),
      ...(count === undefined ? [] : [[first, count] as const]),
    ];
  }
  if (screen.progress === "printing") return [[first, count ?? ""]];
  if (screen.progress !== "waiting") return [[first, say(language, "pad.releasing.sending")]];
  const { ahead, reasons } = screen;
  return [
    [
      first,
      ahead === undefined
        ? say(language, "pad.releasing.waiting")
        : say(language, "pad.releasing.ahead", { n: ahead }),
    ],
    ...(reasons.length === 0
      ? []
      : pages(say(language, "screen.releasing.standstill", { reasons: reasonsText(reader, reasons) }))),
  ];
}

function resultPages(screen: ScreenOf<"result">, reader: Viewer): TwoLines[] {
  const { language } = reader;
  const { impressions: n, charged } = screen;
  const refunded = knownRefund(screen.ended);
  const none = n === 0 && charged === 0;
  const unknown = unknownOf(screen.ended);
  return [
    ...(none && unknown > 0
      ? pages(say(language, "screen.result.unknown", { n: unknown }))
      : [
          [
            none ? say(language, "pad.result.none") : say(language, "pad.result.printed", { n }),
            price(reader, charged),
          ] as const,
        ]),
    ...(refunded > 0 ? [amount(say(language, "pad.result.refunded"), refunded, reader)] : []),
    ...screen.ended.flatMap((ended) => endedPages(ended, reader)),
    ...(screen.credit === undefined ? [] : [amount(say(language, "pad.credit"), screen.credit, reader)]),
    screen.waiting > 0
      ? [say(language, "pad.list.1", { n: screen.waiting }), say(language, "pad.result.keys")]
      : [say(language, screen.sealed ? "pad.idle.1" : "pad.list.none"), say(language, "pad.leave")],
  ];
}

/** Pages about jobs that did not print as announced; the others are in the sum. */
function endedPages(ended: EndedView, reader: Viewer): TwoLines[] {
  const { language } = reader;
  const title = titleText(reader, ended.title);
  if (ended.problem)
    return [[title, say(language, "pad.result.kept")], ...pages(problemText(reader, ended.problem))];
  if (ended.waits) {
    const why = whyText(reader, ended.printer, ended.reasons);
    return [[title, say(language, "pad.result.kept")], ...(why === "" ? [] : pages(why))];
  }
  if (isUnknown(ended))
    return [[title, say(language, "pad.result.unsure")], ...pages(reviewText(reader, ended.review))];
  const short = (ended.impressions ?? 0) < ended.expected;
  return [
    ...(short
      ? [
          [
            title,
            say(language, "pad.releasing.pages", { out: ended.impressions ?? 0, n: ended.expected }),
          ] as const,
        ]
      : []),
    ...(ended.review === undefined ? [] : pages(reviewText(reader, ended.review))),
  ];
}

/** The page a display shows that has turned `turned` times. */
export const pageDue = (all: readonly TwoLines[], turned: number): TwoLines =>
  all[turned % Math.max(1, all.length)] ?? ["", ""];
