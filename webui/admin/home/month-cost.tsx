// The month's cost so far, against the same date of last year. Where nothing is charged, only its pages.

import { Stack } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { MonthView } from "#features/reports/routes/overview.ts";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { dateFormat, formatDay } from "#words/format.ts";
import { describeYearChange, formatShare } from "#words/money/costs.ts";
import { isWalkIn } from "#words/place-kinds.ts";
import { Curve, type CurvePoint } from "../parts/curve.tsx";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { useHiddenTabs } from "../parts/frame/tab-topics.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { Figure, Figures, Headline } from "../parts/record.tsx";
import { reportUrl } from "../reports/report-address.ts";
import { monthQuery } from "./queries.ts";

export function MonthCost() {
  const words = useWords();
  const { say, money, count, language, charges } = words;
  const { data, error } = useQuery(monthQuery);
  const hidden = useHiddenTabs();
  const kind = useQuery(establishmentQuery).data?.kind;
  const livesOnTakings = usePermissions()("money.shown") && kind !== undefined && isWalkIn(kind);
  const quotas = useApi("GET /api/v1/quotas", { enabled: usePermissions()("local.change") }).data?.quotas;
  if (!data) return <Pending error={error} height={300} />;
  const { month, cost, pages, color, paidIn, days, costsBefore } = data;
  const before = costsBefore?.[Number(days.before.to.slice(-2)) - 1];
  const title = say("home.month", {
    month: dateFormat(language, { month: "long" }, "UTC").format(Date.parse(month)),
  });
  const reportLink = (
    <SectionLink href={reportUrl(livesOnTakings ? "takings" : "costs")}>
      {say("home.month.report")}
    </SectionLink>
  );
  return (
    <Section title={title} aside={reportLink} isBare>
      <Stack gap={8}>
        {charges && (
          <>
            <Headline
              value={money(cost)}
              change={describeYearChange(language, { now: cost, before, days }, money)}
            />
            <Curve title={title} points={listPoints(words, data)} unit="money" isCumulative height={140} />
            <Hint>{say("home.month.hint")}</Hint>
          </>
        )}
        <Figures isBare>
          <Figure name={say("home.month.pages")} value={count(pages)} />
          {pages > 0 && (
            <Figure name={say("home.month.color")} value={formatShare(language, color / pages)} />
          )}
          {charges && <Figure name={say("home.month.paid-in")} value={money(paidIn)} />}
        </Figures>
        {(quotas ? quotas.length > 0 : !hidden.includes("who-may-what")) && (
          <SectionLink href="/admin/accounts?show=quota-used-up">{say("home.quotas")}</SectionLink>
        )}
      </Stack>
    </Section>
  );
}

/** A forecast from fewer days than this would swing too much to be of use. */
const minForecastDays = 7;

/**
 * Lists the chart's point for each day of the month. The forecast is last year's curve scaled to this year's
 * cost so far, so that it allows for holidays.
 */
function listPoints(
  { language }: Words,
  { month, length, cost, costs, costsBefore }: MonthView,
): CurvePoint[] {
  const [year = 0, monthNumber = 1] = month.split("-").map(Number);
  const beforeToday = costsBefore?.[costs.length - 1] ?? 0;
  const pace = beforeToday > 0 && costs.length >= minForecastDays ? cost / beforeToday : undefined;
  return Array.from({ length }, (_, index) => {
    const day = index + 1;
    const before = costsBefore?.[index];
    const hasForecast = pace !== undefined && before !== undefined && day > costs.length;
    return {
      name: formatDay(language, Date.UTC(year, monthNumber - 1, day), "UTC"),
      nameBefore: formatDay(language, Date.UTC(year - 1, monthNumber - 1, day), "UTC"),
      label: [1, 10, 20, length].includes(day) ? String(day) : undefined,
      value: costs[index],
      before,
      forecast: hasForecast ? Math.round((before * pace) / 100) * 100 : undefined,
    };
  });
}
