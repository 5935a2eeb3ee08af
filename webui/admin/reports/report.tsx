// One report: a row of controls, its curve if it has one, and its table. The period and the filters are in the
// URL.
import { Box, SegmentedControl, Skeleton, Text } from "@mantine/core";
import { IconMail } from "@tabler/icons-react";
import { Redirect, useParams } from "wouter";
import type { ReportView } from "#features/reports/routes/reports.ts";
import { useAddressParams } from "#shared/address.ts";
import { useWords } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, LoadError } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import { PeriodPicker, usePeriodPresets } from "#shared/period-picker.tsx";
import { useApi } from "#shared/queries.ts";
import { Crumbs, PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { useIsServiceOn } from "../parts/settings/services-on.ts";
import { SettingGroupLink } from "../parts/settings/setting-link.tsx";
import { FilterButton, RowChooser } from "./choices.tsx";
import { ExportMenu, ReportFiles } from "./files.tsx";
import classes from "./report.module.css";
import {
  allReports,
  answers,
  mailedChoices,
  mayReadReport,
  type ReportName,
  reportListUrl,
  scheduledMailsUrl,
} from "./report-address.ts";
import { ReportTable } from "./report-table.tsx";
import { Trend } from "./trend.tsx";
import { hasColumns, listViews, type TableView } from "./views.ts";

type Query = Readonly<Record<string, string>>;

/** The parameters of the address that are not filters of the report. */
const pageParameters = new Set(["settings", "setting", "of", "period", "unit"]);

/** Maximum rows on the page, because more would be slow to render and nobody would read them. */
const maxRows = 1_000;

/**
 * Returns the translation key of the message for a report without rows. Some reports need their own message,
 * because for them no rows does not mean that nothing was printed.
 */
function emptyTextKeyOf(name: ReportName) {
  if (name === "alerts") return "report.alert.none";
  if (name === "meters") return "meter.none";
  return name === "rarely-used" || name === "takings" || name === "owed"
    ? (`report.${name}.none` as const)
    : "report.empty";
}

export function ReportPage() {
  const { report } = useParams<{ report: string }>();
  const may = usePermissions();
  const name = allReports.find((each) => each === report);
  // Whether money is shown may not be known yet, so it does not turn a reader away.
  const isAllowed =
    name && mayReadReport(name, (permission) => permission === "money.shown" || may(permission));
  return isAllowed ? <Report key={name} name={name} /> : <Redirect to={reportListUrl} replace />;
}

function useReport(name: ReportName, query: Query, enabled: boolean, limit = maxRows) {
  return useApi("GET /api/v1/reports/{report}", {
    params: { report: name },
    query: { ...query, limit },
    keepsPrevious: true,
    enabled,
  });
}

function Report({ name }: { readonly name: ReportName }) {
  const { say } = useWords();
  const { params, put } = useAddressParams();
  const preferred = params.get("period") ?? undefined;
  const filters = Object.fromEntries([...params].filter(([key]) => !pageParameters.has(key)));
  const { presets } = usePeriodPresets(undefined, undefined);
  const yearStart = presets.find((each) => each.name === "school-year")?.from ?? "";
  const allViews = listViews(name);
  const hasCurve = allViews.length > 0;
  const query: Query = { ...(hasCurve && filters["to"] === undefined && { from: yearStart }), ...filters };
  const needsUser = name === "statement" && query["user"] === undefined;
  const { data, error } = useReport(name, query, !needsUser);
  // Every curve gets its monthly figures from the report of costs. By department, that one would go by who paid.
  const trendKey = ["activity", "group", "user"].find((key) => key in query) ?? "printer";
  const costs = useReport("costs", { ...query, by: trendKey }, hasCurve && name !== "costs", 1).data;
  const trend = data?.trend ?? costs?.trend;
  const { chosen } = usePeriodPresets(data, preferred);
  const views = allViews.filter((each) => !data || hasColumns(data, each));
  const view = views.find((each) => each.name === params.get("unit")) ?? views[0];
  const table = data && data.rows.length > 0 && (
    <ReportTable
      report={data}
      query={query}
      view={view}
      firstHead={<RowChooser name={name} report={data} />}
    />
  );
  return (
    <>
      <ReportHead name={name} query={query} data={data} needsUser={needsUser} />
      {data && <PrintHeading report={data} />}
      <Allowed to="reports.see">
        <div className={classes.screen}>
          <ReportFiles />
        </div>
      </Allowed>
      {error && <LoadError error={error} />}
      {needsUser && (
        <Box maw={360}>
          <PersonSelect label={say("report.person")} chosen={undefined} choose={(user) => put({ user })} />
        </Box>
      )}
      {!needsUser && !data && !error && <Skeleton h={320} />}
      {data && view && !trend && <Skeleton h={240} mb={12} />}
      {data && view && trend && (
        <Trend
          trend={trend}
          measure={view.measure}
          isSchoolYear={chosen === "school-year"}
          budget={data.total.values[data.columns.findIndex(({ key }) => key === "budget") - 1] ?? undefined}
        />
      )}
      {data?.comparison && !view && <Text mb="sm">{data.comparison}</Text>}
      {data?.rows.length === 0 && <EmptyState title={say(emptyTextKeyOf(name))} />}
      {table && view ? (
        <Section title={say("report.detail")} aside={<ViewSegments views={views} view={view} />} isBare>
          {table}
        </Section>
      ) : (
        table
      )}
      {data && <ReportNotes report={data} />}
      {name === "environment" && <SettingGroupLink group="paper" />}
    </>
  );
}

interface HeadProps {
  readonly name: ReportName;
  readonly query: Query;
  readonly data: ReportView | undefined;
  readonly needsUser: boolean;
}

/** The title, and the one row of controls. */
function ReportHead({ name, query, data, needsUser }: HeadProps) {
  const { say } = useWords();
  const { params, put } = useAddressParams();
  const preferred = params.get("period") ?? undefined;
  return (
    <>
      <div className={classes.screen}>
        <Crumbs crumbs={[{ at: reportListUrl, label: say("report.all") }]} />
      </div>
      <PageHead title={say(`report.${name}`)}>
        <div className={classes.actions}>
          {data && <PeriodPicker period={data} preferred={preferred} put={put} />}
          {!needsUser && <FilterButton name={name} query={query} />}
          {data && (
            <ExportMenu
              name={name}
              query={query}
              isLong={data.left !== undefined && !answers(name, "devices")}
            />
          )}
          <MailButton name={name} query={query} />
        </div>
      </PageHead>
    </>
  );
}

function ViewSegments({ views, view }: { readonly views: readonly TableView[]; readonly view: TableView }) {
  const { say } = useWords();
  const { put } = useAddressParams();
  const showsMoney = usePermissions()("money.shown");
  if (views.length < 2) return null;
  return (
    <SegmentedControl
      className={classes.screen ?? ""}
      aria-label={say("costs.unit")}
      value={view.name}
      onChange={(unit) => put({ unit })}
      data={views.map(({ name }) => ({
        value: name,
        label: say(`costs.unit.${name === "payers" && !showsMoney ? "cost" : name}`),
      }))}
    />
  );
}

function ReportNotes({ report }: { readonly report: ReportView }) {
  const { left, zone, from, to, comparison } = report;
  // The top of the page names the periods that are compared.
  const notes = report.notes.filter((note) => note !== comparison);
  const { say, calendarDay } = useWords();
  const more = left === undefined ? [] : [say("report.mail.more", { n: left })];
  const period = say("report.period", { from: calendarDay(from), to: calendarDay(to) });
  return [...more, ...notes, `${period}. ${say("report.zone", { zone })}`].map((note) => (
    <Hint key={note} mt="xs">
      {note}
    </Hint>
  ));
}

/** Offers to mail the report that is shown, unless it has a filter that a mail cannot have. */
function MailButton({ name, query }: Pick<HeadProps, "name" | "query">) {
  const { say } = useWords();
  const isMailOn = useIsServiceOn()("mail");
  const { from: _from, to: _to, ...choices } = query;
  const canBeMailed =
    name !== "statement" && Object.keys(choices).every((key) => mailedChoices.some((each) => each === key));
  if (!usePermissions()("local.change") || !isMailOn || !canBeMailed) return null;
  return (
    <LinkButton
      variant="filled"
      href={`${scheduledMailsUrl}?${new URLSearchParams({ add: name, ...choices })}`}
      leftSection={<IconMail aria-hidden />}
    >
      {say("report.mail.monthly")}
    </LinkButton>
  );
}

/** Heading that appears only when the page is printed: the site and the period. */
function PrintHeading({ report: { title, site, from, to } }: { readonly report: ReportView }) {
  const { say, calendarDay } = useWords();
  return (
    <Text className={classes.paper ?? ""} mb="md">
      {[title, site, say("report.period", { from: calendarDay(from), to: calendarDay(to) })]
        .filter((part) => part !== "")
        .join(" · ")}
    </Text>
  );
}
