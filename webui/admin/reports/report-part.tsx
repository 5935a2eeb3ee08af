// A report of this month as a part of another page: its largest lines, as they are now, and the way to the whole report.
import { Anchor } from "@mantine/core";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "wouter";
import { ask } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import { Bars } from "./bars.tsx";
import { type ReportName, reportAt } from "./report-address.ts";

interface Props {
  readonly name: ReportName;
  /** Filters, as in its address. */
  readonly query?: Readonly<Record<string, string>>;
}

const mostShown = 5;

export function ReportPart({ name, query = {} }: Props) {
  const { say, language } = useWords();
  const { data } = useQuery({
    queryKey: ["report", name, query, language],
    queryFn: () =>
      ask("GET /api/v1/reports/{report}", {
        params: { report: name },
        query: { ...query, limit: mostShown },
      }),
    placeholderData: keepPreviousData,
  });
  if (!data || data.rows.length === 0) return null;
  const whole = (
    <Anchor component={Link} href={`${reportAt(name)}?${new URLSearchParams(query)}`} size="sm">
      {say("report.whole")}
    </Anchor>
  );
  return (
    <Section title={`${data.title} · ${say("report.month")}`} aside={whole}>
      <Bars report={data} most={mostShown} />
    </Section>
  );
}
