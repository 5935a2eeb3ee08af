// Excerpt of this month's report of people, for use on another page: its largest rows and a link to the full report.

import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { reportUrl } from "./report-address.ts";
import { ReportTable } from "./report-table.tsx";
import { listViews } from "./views.ts";

interface Props {
  /** Filters, as in the report's URL. */
  readonly query: Readonly<Record<string, string>>;
}

const maxShown = 5;

export function ReportExcerpt({ query }: Props) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/reports/{report}", {
    params: { report: "users" },
    query: { ...query, limit: maxShown },
    keepsPrevious: true,
  });
  if (!data || data.rows.length === 0) return null;
  const fullReportLink = (
    <SectionLink href={reportUrl("users", { ...query, from: data.from, to: data.to })}>
      {say("report.whole")}
    </SectionLink>
  );
  return (
    <Section title={`${data.title} · ${say("report.month")}`} aside={fullReportLink}>
      <ReportTable report={data} query={query} view={listViews("users")[0]} />
    </Section>
  );
}
