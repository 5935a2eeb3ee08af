// Excerpt of this month's report for use on another page: its largest rows and a link to the full report.
import { Anchor } from "@mantine/core";
import { Link } from "wouter";
import { useApi } from "../../shared/queries.ts";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import { ReportBars } from "./bars.tsx";
import { type ReportName, reportUrl } from "./report-address.ts";

interface Props {
  readonly name: ReportName;
  /** Filters, as in the report's URL. */
  readonly query?: Readonly<Record<string, string>>;
}

const maxShown = 5;

export function ReportExcerpt({ name, query = {} }: Props) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/reports/{report}", {
    params: { report: name },
    query: { ...query, limit: maxShown },
    keepsPrevious: true,
  });
  if (!data || data.rows.length === 0) return null;
  const fullReportLink = (
    <Anchor component={Link} href={reportUrl(name, query)} size="sm">
      {say("report.whole")}
    </Anchor>
  );
  return (
    <Section title={`${data.title} · ${say("report.month")}`} aside={fullReportLink}>
      <ReportBars report={data} most={maxShown} />
    </Section>
  );
}
