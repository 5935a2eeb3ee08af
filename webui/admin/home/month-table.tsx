// The months of the year on the auditor's home page: whether each is closed, what was taken, and what printing cost.
import { useQueries } from "@tanstack/react-query";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { apiQuery, useApi } from "#shared/queries.ts";
import { periodOn, schoolCalendar } from "#words/calendar.ts";
import { formatMonth } from "#words/format.ts";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { FigureTable } from "../parts/lists/figure-table.tsx";
import { rarely } from "../parts/queries.ts";
import { useCosts } from "./queries.ts";

export function MonthTable() {
  const { say, money, language } = useWords();
  const { data: books, error } = useApi("GET /api/v1/budget-statements", rarely);
  const costs = useCosts();
  const { year, months: all = [] } = costs.data?.trend ?? {};
  const months = all.slice(0, all.findIndex(({ soFar }) => soFar) + 1).reverse();
  const answers = useQueries({
    queries: months.map(({ month, soFar }) =>
      apiQuery("GET /api/v1/reports/{report}", {
        params: { report: "takings" },
        query: {
          ...periodOn("month", `${month}-01`, schoolCalendar),
          ...(year?.from.startsWith(month) && { from: year.from }),
        },
        ...rarely,
        ...(!soFar && { refetchInterval: false }),
      }),
    ),
  });
  const takings = answers.map(({ data }) => data?.total.values[0] ?? undefined);
  const failed = answers.find((each) => each.error && !each.data);
  if (failed) return <Pending error={failed.error} height={240} />;
  if (!books || !costs.data) return <Pending error={error ?? costs.error} height={240} />;
  const { closable } = books;
  const spent = months.map(({ soFar, finished = soFar }) => finished?.cost ?? 0);
  const showSum = (...amounts: (number | undefined)[]): string =>
    amounts.every((each) => each !== undefined) ? money(amounts.reduce((a, b) => a + b, 0)) : "…";
  const rows = months.map(({ month, soFar }, n) => [
    formatMonth(language, month),
    books.months.includes(month) ? (
      <PageLink key={month} href={`/admin/closed-months?month=${month}`} inherit>
        {say("home.months.closed")}
      </PageLink>
    ) : (
      // A month before the first closed one can no longer be closed.
      month > (books.month ?? "") && say(soFar ? "home.months.current" : "home.months.open")
    ),
    showSum(takings[n]),
    showSum(spent[n]),
  ]);
  return (
    <Section
      title={say("home.months")}
      aside={<SectionLink href="/admin/closed-months">{say("admin.page.budget-statements")}</SectionLink>}
      isBare
    >
      <FigureTable
        head={[
          say("statement.month"),
          say("timeline.state"),
          say("report.takings"),
          say("report.column.cost"),
        ]}
        rows={[...rows, [say("report.total"), "", showSum(...takings), showSum(...spent)]]}
      />
      {closable && <Hint>{say("home.months.closable", { month: formatMonth(language, closable) })}</Hint>}
    </Section>
  );
}
