// Lists for the portal the changes after which a refused job would print.
import type { Core } from "#core.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { formatPageRanges } from "#domain/jobs/options/page-ranges.ts";
import type { WayOut } from "#domain/jobs/release-step.ts";
import type { Language } from "#words/index.ts";
import { priceOrOfferedText } from "#words/money/offered-pages.ts";
import { wayLabel, whereToPaySentence } from "#words/printing/release-steps.ts";
import type { WayView } from "./routes/my-jobs.ts";

export function listJobWays(
  { accounting, currency }: Core,
  { id }: Job,
  printer: PrinterName,
  language: Language,
): WayView[] {
  const jobs = [{ job: id, printers: [printer] }];
  const ways = accounting.query({ name: "explain-releases", jobs, depth: "ways" })[0]?.[0]?.ways ?? [];
  return ways.map((way) => {
    const { total: price, offered: offer } = way.quote;
    const label = wayLabel(language, way, currency);
    return way.way === "add-credit"
      ? { way: way.way, price, label: whereToPaySentence(language, way) }
      : {
          way: way.way,
          price,
          label: `${label} · ${priceOrOfferedText({ language, currency }, { price, offer })}`,
          change: changeOf(way),
        };
  });
}

function changeOf(way: Exclude<WayOut, { way: "add-credit" }>): NonNullable<WayView["change"]> {
  if (way.way === "other-payer") return { purse: way.purse };
  const { copies, pageRanges } = way.ticket;
  return way.way === "black" ? { color: "monochrome" } : { copies, pages: formatPageRanges(pageRanges) };
}
