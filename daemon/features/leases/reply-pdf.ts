// Lays out the reply to a lessor's invoice: one page with the result, then the readings that prove it.
import type { Letterhead } from "../../domain/boxes/establishment.ts";
import { splitByRevision } from "../../domain/printers/lease-revisions.ts";
import { clickKinds, type LeaseTerms } from "../../domain/printers/lease.ts";
import { type ChainedReading, detailCounters } from "../../domain/printers/meter-reading.ts";
import { parseTimestamp } from "../../runtime/clock.ts";
import {
  type Block,
  heading,
  layOutLetterhead,
  mainHeading,
  pageBreak,
  paragraph,
  space,
} from "../../runtime/paper/blocks.ts";
import { type PaperFile, renderPages } from "../../runtime/paper/pages.ts";
import { layOutTable } from "../../runtime/paper/table.ts";
import { formatClickPrice, formatIsoDay } from "../../words/clicks.ts";
import { formatCents } from "../../words/costs.ts";
import { formatCount, formatWhen } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import { describeDays } from "../../words/leases.ts";
import type { InvoiceCheckView } from "./routes.ts";

export interface ReplyRequest {
  readonly letterhead: Letterhead;
  /** The device's title. */
  readonly title: string;
  readonly terms: LeaseTerms;
  readonly check: InvoiceCheckView;
  readonly readings: readonly ChainedReading[];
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
    ...layOutProof(request),
  ]);
}

function listFacts({
  title,
  terms,
  check: { invoice },
  readings,
  language,
  currency,
}: ReplyRequest): string[][] {
  const serials = new Set(readings.flatMap(({ serial }) => serial ?? []));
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
    [say(language, "lease.device"), [title, readings.at(-1)?.model].filter(Boolean).join(" · ")],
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
    counters.some((each) => each.verdict === "over") && say(language, "lease.reply.other-days"),
    prices.some((each) => each.verdict === "over") && say(language, "lease.reply.revision"),
    above.length > 0 && say(language, "lease.reply.above"),
    // An IPP counter may omit photocopies, so the extra clicks could be real. Ask for no credit note then.
    questioned > 0 &&
      !doubts.includes("prints-only") &&
      say(language, "lease.reply.above.credit", format(questioned)),
  ]
    .filter(Boolean)
    .join(" ");
}

function layOutProof(request: ReplyRequest): Block[] {
  const { readings, language } = request;
  if (readings.length === 0) return [];
  const ends = readings.filter((_, at) => at === 0 || at === readings.length - 1);
  const all = [pageBreak, heading(say(language, "lease.reply.all")), layOutReadings(request, readings)];
  return [
    heading(say(language, "lease.reply.ends")),
    layOutReadings(request, ends),
    space(8),
    paragraph(say(language, "lease.reply.chain"), { size: 8 }),
    ...(readings.length > ends.length ? all : []),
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
