// Lays out the reply to a lessor's invoice: one page with the result, then the readings that prove it.
import type { Letterhead } from "#domain/boxes/establishment.ts";
import { type ChainedReading, detailCounters } from "#domain/printers/meter-reading.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import {
  type Block,
  heading,
  layOutLetterhead,
  mainHeading,
  pageBreak,
  paragraph,
  space,
} from "#runtime/paper/blocks.ts";
import { type PaperFile, renderPages } from "#runtime/paper/pages.ts";
import { layOutTable } from "#runtime/paper/table.ts";
import { formatCount, formatIsoDay, formatWhen } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { formatCents } from "#words/money/costs.ts";
import type { InvoiceCheckView } from "./routes.ts";
import { clickKinds, type LeaseTerms } from "./rules/lease.ts";
import { splitByRevision } from "./rules/lease-revisions.ts";
import { formatClickPrice } from "./words/clicks.ts";
import { describeDays } from "./words/lease-sentences.ts";

interface ReadMachine {
  readonly title: string;
  /** From the last reading before the invoice's period to the first after it. */
  readonly readings: readonly ChainedReading[];
  /** The first and the last of those, and of the whole account. */
  readonly ends: readonly ChainedReading[];
}

export interface ReplyRequest {
  readonly letterhead: Letterhead;
  readonly machines: readonly ReadMachine[];
  readonly terms: LeaseTerms;
  readonly check: InvoiceCheckView;
  /** The running account as a table with its head. Empty if this is its only invoice. */
  readonly account: readonly string[][];
  readonly today: string;
  readonly language: Language;
  readonly currency: string;
  readonly zone: string;
}

/** Enough of a row's hash to recognise it in the ledger. */
const hashLength = 16;

export function renderReplyPdf(request: ReplyRequest): PaperFile {
  const { letterhead, check, language, today } = request;
  const title = say(language, check.counters.length > 0 ? "lease.reply.title" : "lease.reply.title.rent");
  return renderPages({ title, language, createdAt: parseTimestamp(today), margin: 48, textSize: 10 }, [
    layOutLetterhead(letterhead),
    paragraph(formatIsoDay(language, today), { align: "right" }),
    space(12),
    mainHeading(title),
    space(12),
    layOutTable({ columns: [{ width: 150 }, { width: "fill" }], rows: listFacts(request), rules: "none" }),
    heading(check.title),
    ...[...check.counters, ...check.prices].flatMap(({ sentence, verdict }) => [
      paragraph(sentence, { size: 13, isBold: verdict === "over" || verdict === "above" }),
      space(4),
    ]),
    ...check.notes.flatMap((note) => [space(4), paragraph(note)]),
    space(14),
    paragraph(describeRequest(request)),
    ...layOutAccount(request),
    ...layOutProof(request),
  ]);
}

function listFacts({ machines, terms, check: { invoice }, language, currency }: ReplyRequest): string[][] {
  const serials = new Set(machines.flatMap(({ readings }) => readings).flatMap(({ serial }) => serial ?? []));
  const counters = clickKinds.flatMap((kind) => {
    if (!invoice[kind]) return [];
    const { oldIndex, newIndex } = invoice[kind];
    const prices = new Set(splitByRevision(terms, invoice).map((span) => span.terms[`${kind}PerThousand`]));
    const hasIndexes = oldIndex !== undefined && newIndex !== undefined;
    return [
      [
        say(language, `lease.reply.indexes.${kind}`),
        hasIndexes ? say(language, "lease.indexes", { oldIndex, newIndex }) : "",
      ],
      [
        say(language, `lease.price.${kind}`),
        [...prices]
          .filter((price) => price > 0)
          .map((price) => formatClickPrice(language, price, currency))
          .join(" / "),
      ],
    ];
  });
  return [
    [say(language, "lease.lessor"), terms.lessor],
    [say(language, "lease.reference"), terms.reference],
    [say(language, "lease.invoice.number"), invoice.number ?? ""],
    [say(language, "lease.reply.period"), describeDays(language, invoice)],
    ...machines.map(({ title, readings }) => [
      say(language, "lease.device"),
      [title, readings.at(-1)?.model].filter(Boolean).join(" · "),
    ]),
    [say(language, "lease.reply.serial"), [...serials].join(", ")],
    [say(language, "lease.machine"), terms.machine],
    ...counters,
    [
      say(language, "lease.a3"),
      terms.a3 === "unstated" || counters.length === 0 ? "" : say(language, `lease.a3.${terms.a3}`),
    ],
  ].filter(([, value]) => value !== "");
}

function describeRequest({ check, language, currency }: ReplyRequest): string {
  const { verdict, amount, counters, prices, doubts } = check;
  if (
    verdict === "agrees" &&
    (doubts.includes("evened-out") || [...counters, ...prices].some((each) => each.verdict === "over"))
  )
    return say(language, "lease.reply.evened-out");
  const isAboutClicks = counters.some((each) => each.verdict === verdict);
  if (verdict === "unproven" && !isAboutClicks && prices.some(({ doubt }) => doubt === "revised"))
    return say(language, "lease.reply.revised");
  if (verdict !== "over" && verdict !== "above")
    return say(language, isAboutClicks ? `lease.reply.${verdict}` : `lease.reply.rent.${verdict}`);
  const format = (sum: number) => ({ amount: formatCents(language, sum, currency) });
  const above = counters.filter((each) => each.verdict === "above");
  const questioned = above.reduce((sum, { onCounter }) => sum + (onCounter?.amount ?? 0), 0);
  return [
    amount > 0 && say(language, "lease.reply.credit", format(amount)),
    amount === 0 && verdict === "over" && say(language, "lease.reply.correct"),
    counters.some(({ excess, twice }) => excess > twice) && say(language, "lease.reply.other-days"),
    prices.some((each) => each.verdict === "over" && !each.twice) && say(language, "lease.reply.revision"),
    above.length > 0 && say(language, "lease.reply.above"),
    // An IPP counter may omit photocopies, so the extra clicks could be real. Ask for no credit note then.
    questioned > 0 &&
      !doubts.includes("prints-only") &&
      say(language, "lease.reply.above.credit", format(questioned)),
  ]
    .filter(Boolean)
    .join(" ");
}

function layOutAccount({ account: [head, ...rows], language }: ReplyRequest): Block[] {
  if (!head) return [];
  const figures = head.slice(1).map(() => ({ width: "fill", align: "right" }) as const);
  return [heading(say(language, "lease.account")), layOutTable({ columns: [{}, ...figures], head, rows })];
}

function layOutProof(request: ReplyRequest): Block[] {
  const { language } = request;
  const machines = request.machines.filter(({ readings }) => readings.length > 0);
  if (machines.length === 0) return [];
  const layOutEach = (part: "ends" | "readings"): Block[] =>
    machines.flatMap((machine) => [
      ...(request.machines.length > 1 ? [space(6), paragraph(machine.title, { isBold: true })] : []),
      layOutReadings(request, machine[part]),
    ]);
  const hasMore = machines.some(({ readings }) => readings.length > 2);
  return [
    heading(say(language, "lease.reply.ends")),
    ...layOutEach("ends"),
    space(8),
    paragraph(say(language, "lease.reply.chain"), { size: 8 }),
    ...(hasMore ? [pageBreak, heading(say(language, "lease.reply.all")), ...layOutEach("readings")] : []),
  ];
}

function layOutReadings({ language, zone }: ReplyRequest, readings: readonly ChainedReading[]): Block {
  const reported = detailCounters.filter((name) => readings.some((reading) => reading[name] !== undefined));
  const counters = [...reported, "total"] as const;
  const heads = (["at", ...counters, "row", "hash"] as const).map((name) =>
    say(language, `lease.column.${name}`),
  );
  const rows = readings.map((reading) => [
    formatWhen(language, reading.at, zone),
    ...counters.map((name) => (reading[name] === undefined ? "–" : formatCount(language, reading[name]))),
    String(reading.row),
    reading.hash.slice(0, hashLength),
  ]);
  const figures = heads.slice(1).map(() => ({ width: "fill", align: "right" }) as const);
  return layOutTable({ columns: [{}, ...figures], head: heads, rows, style: { size: 8 } });
}
