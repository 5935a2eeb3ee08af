// Excerpt of this month's report for use on another page: its largest rows and a link to the full report.
import { Anchor } from "@mantine/core";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "wouter";
import { callApi } from "../../shared/api.ts";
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
  const { say, language } = useWords();
  const { data } = useQuery({
    queryKey: ["report", name, query, language],
    queryFn: () =>
      callApi("GET /api/v1/reports/{report}", {
        params: { report: name },
        query: { ...query, limit: maxShown },
      }),
    placeholderData: keepPreviousData,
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
