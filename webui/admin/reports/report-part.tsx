// Excerpt of this month's report for use on another page: its largest rows and a link to the full report.
import { useApi } from "../../shared/queries.ts";
import { useWords } from "../../shared/words.tsx";
import { Section, SectionLink } from "../parts/section.tsx";
import { ReportTable } from "./report-table.tsx";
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
  const fullReportLink = <SectionLink href={reportUrl(name, query)}>{say("report.whole")}</SectionLink>;
  return (
    <Section title={`${data.title} · ${say("report.month")}`} aside={fullReportLink}>
      <ReportTable report={data} query={query} />
    </Section>
  );
}
