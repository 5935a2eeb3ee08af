// What a visitor, or anybody at the cash desk, has to pay. The visitor's page and the desk both show this bill, and it
// comes from the same trial of the releases as a terminal's prices.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { isPayable, listPricedJobs, sumPrintable } from "#domain/jobs/charges/joint-price.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { type Explanation, isQuestion } from "#domain/jobs/release-step.ts";
import type { User } from "#domain/people/user.ts";
import { listVisitorPrinters } from "#domain/people/visit.ts";
import { sumBy } from "#domain/sum.ts";
import type { Language } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import type { VisitBill, VisitDocumentView } from "./routes/visits.ts";

/**
 * Returns the bill at the printer that the visitor chose. Without a choice it is at the cheapest of the printers
 * that print the most documents as they were sent. Documents that would be refused even if paid are left out.
 */
export function computeVisitBill(core: Core, visitor: User): VisitBill {
  const { accounting } = core;
  const jobs = listHeldJobs(core, visitor);
  const printers = listVisitorPrinters(
    jobs.flatMap(({ queue }) => accounting.query({ name: "queue", queue })?.printers ?? []),
    accounting.query({ name: "terminals" }),
  );
  const standIns = accounting.query({ name: "stand-in-printers", jobs: jobs.map(({ id }) => id), printers });
  const sumsAt = new Map(
    [...new Set(standIns)].map((printer) => [printer, sumAtPrinter(core, jobs, printer)]),
  );
  const places = printers
    .flatMap((printer, n) => {
      const sums = sumsAt.get(standIns[n] as PrinterName);
      return sums ? [{ printer, ...sums }] : [];
    })
    .sort(
      (a, b) =>
        b.documents - a.documents ||
        b.colorPages - a.colorPages ||
        a.resized - b.resized ||
        a.total - b.total,
    );
  const chosen = places.find(({ printer }) => printer === visitor.visitPrinter) ?? places[0];
  if (!chosen)
    return { documents: 0, pages: 0, total: 0, due: 0, leftOut: jobs.length, printers: [], choices: [] };
  const { printer, documents, pages, colorPages, total, due } = chosen;
  const alike = places.filter(
    (each) => each.documents === documents && each.colorPages === colorPages && each.total === total,
  );
  return {
    documents,
    pages,
    total,
    due,
    leftOut: jobs.length - documents,
    printer,
    printers: alike.map((each) => each.printer),
    choices: printers,
  };
}

/** Lists what each document costs at a printer as it is, and with each of the choices on the visitor's page. */
export function priceVisitDocuments(
  core: Core,
  visitor: User,
  printer: PrinterName,
  language: Language,
): VisitDocumentView[] {
  const jobs = listHeldJobs(core, visitor);
  const priced = priceJobs(core, jobs, printer);
  return priced.map((each) => {
    const { job, quote, refusal } = each;
    const priceWith = (change: Partial<Ticket>) => {
      const changed = { ...job, ticket: { ...job.ticket, ...change } };
      const found = priceJobs(core, [...jobs.slice(0, jobs.indexOf(job)), changed], printer).at(-1);
      return found?.job === changed ? found.quote : undefined;
    };
    const inColor = priceWith({ color: "auto" });
    return {
      id: job.id,
      price: quote.total,
      colorPages: quote.impressionsColor,
      ...defined({
        refused:
          refusal && !isPayable(each)
            ? refusalSentence(language, refusal, core.currency, core.zone)
            : undefined,
        inBlack: priceWith({ color: "monochrome" })?.total,
        inColor: inColor?.impressionsColor ? inColor.total : undefined,
        sheetsOneSided: priceWith({ sides: "one-sided" })?.sheets,
        sheetsTwoSided: priceWith({ sides: "two-sided-long-edge" })?.sheets,
      }),
    };
  });
}

/** Jobs print in the order in which they were sent. */
const listHeldJobs = ({ accounting }: Core, { id }: User): readonly Job[] =>
  accounting.query({ name: "jobs", user: id, held: true });

function priceJobs({ accounting }: Core, jobs: readonly Job[], printer: PrinterName) {
  const planned = jobs.map(({ id, ticket }) => ({ job: id, ticket, printers: [printer] }));
  const explained = accounting.query({
    name: "explain-releases",
    jobs: planned,
    depth: "verdict",
    isPaid: true,
  });
  return listPricedJobs(
    jobs,
    explained.map((atPrinters) => atPrinters.map(withoutMootQuestion)),
  );
}

/** A question hides a refusal, since its answer may change who pays. A bill needs the refusals that no answer lifts. */
function withoutMootQuestion(explanation: Explanation): Explanation {
  const { question: _question, ...answered } = explanation;
  return explanation.obstacles?.every(isQuestion) ? explanation : answered;
}

function sumAtPrinter(core: Core, jobs: readonly Job[], printer: PrinterName) {
  const payable = priceJobs(core, jobs, printer).filter(isPayable);
  const { total, missing = 0 } = sumPrintable(payable);
  return {
    documents: payable.length,
    pages: sumBy(payable, ({ quote }) => quote.impressions),
    colorPages: sumBy(payable, ({ quote }) => quote.impressionsColor),
    resized: payable.filter(({ quote }) => quote.resized).length,
    total,
    due: missing,
  };
}
