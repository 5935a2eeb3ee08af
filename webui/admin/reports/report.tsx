// A tab of the reports: its costs or savings against last year, or one of its detailed reports. The report, the
// period and the filters are in the URL.
import { Box, SegmentedControl, Skeleton, Text } from "@mantine/core";
import { IconMail } from "@tabler/icons-react";
import { useLocation, useSearchParams } from "wouter";
import type { ReportView } from "../../../daemon/features/reports/routes/reports.ts";
import { costColumnAt } from "../../../daemon/words/costs.ts";
import { NativeSelectField } from "../../shared/choices.tsx";
import { EmptyState } from "../../shared/empty.tsx";
import { useApi } from "../../shared/queries.ts";
import { Hint, LoadError } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { SettingGroupLink } from "../parts/setting-link.tsx";
import { useIsServiceOn } from "../parts/services-on.ts";
import { ReportOptions } from "./choices.tsx";
import { ExportMenu, ReportFiles } from "./files.tsx";
import { PeriodPicker, usePeriodPresets } from "./period-picker.tsx";
import classes from "./report.module.css";
import {
  basePath,
  isAboutDevices,
  listReportsOf,
  type ReportName,
  type ReportTab,
  reportTabs,
  scheduledMailsUrl,
  tabNames,
} from "./report-address.ts";
import { ReportTable } from "./report-table.tsx";
import { Trend } from "./trend.tsx";
import { LinkButton } from "../../shared/links.tsx";

type Query = Readonly<Record<string, string>>;

/** The parameters of the address that are not filters of the report. */
const pageParameters = new Set(["report", "settings", "setting", "of", "period", "unit"]);

/** Maximum rows on the page, because more would be slow to render and nobody would read them. */
const maxRows = 1_000;

/**
 * Returns the translation key of the message for a report without rows. Some reports need their own message,
 * because for them no rows does not mean that nothing was printed.
 */
function emptyTextKeyOf(name: ReportName) {
  if (name === "alerts") return "report.alert.none";
  if (name === "meters") return "meter.none";
  return name === "rarely-used" || name === "takings" ? (`report.${name}.none` as const) : "report.empty";
}

export function ReportPage() {
  const [path] = useLocation();
  const [search] = useSearchParams();
  const may = usePermissions();
  const tab = tabNames.find((each) => path === `${basePath}${each}`) ?? "departments";
  const allowed = listReportsOf(tab).filter((each) =>
    may(isAboutDevices(each) ? "reports.devices" : "reports.see"),
  );
  const name = allowed.find((each) => each === search.get("report")) ?? allowed[0] ?? "costs";
  return <Report key={`${tab} ${name}`} tab={tab} name={name} allowed={allowed} />;
}

function useReport(name: ReportName, query: Query, enabled: boolean, limit = maxRows) {
  return useApi("GET /api/v1/reports/{report}", {
    params: { report: name },
    query: { ...query, limit },
    keepsPrevious: true,
    enabled,
  });
}

interface ReportProps {
  readonly tab: ReportTab;
  readonly name: ReportName;
  /** The tab's reports that the reader may see. */
  readonly allowed: readonly ReportName[];
}

function Report({ tab, name, allowed }: ReportProps) {
  const { say, optionsOf } = useWords();
  const [search, setSearch] = useSearchParams();
  const { period: preferred, unit } = Object.fromEntries(search);
  const filters = Object.fromEntries([...search].filter(([key]) => !pageParameters.has(key)));
  const { presets } = usePeriodPresets(undefined, undefined);
  const yearStart = presets.find((each) => each.name === "school-year")?.from ?? "";
  const query: Query = {
    ...(name === "savings" && filters["to"] === undefined && { from: yearStart }),
    ...filters,
    ...(name === "costs" && { by: reportTabs[tab].by }),
  };
  const needsUser = name === "statement" && query["user"] === undefined;
  const { data, error } = useReport(name, query, !needsUser);
  // The chart of the savings gets its monthly figures from the report of costs.
  const { data: costs } = useReport("costs", { ...query, by: "department" }, name === "savings", 1);
  const trend = data?.trend ?? costs?.trend;
  const { chosen } = usePeriodPresets(data, preferred);
  const units = name === "savings" ? (["saved", "savedSheets"] as const) : (["cost", "pages"] as const);
  const measure = units.find((each) => each === unit) ?? units[0];
  const updateQuery = (change: Readonly<Record<string, string | undefined>>): void =>
    setSearch(
      Object.entries({ ...Object.fromEntries(search), ...change }).filter(
        (entry): entry is [string, string] => Boolean(entry[1]),
      ),
    );
  const isOverview = name === "costs" || name === "savings";
  return (
    <>
      <PageHead title={isOverview ? say(`admin.page.report-${tab}`) : say(`report.${name}`)}>
        {tab === "savings" && <SettingGroupLink group="paper" />}
        <ReportActions tab={tab} name={name} allowed={allowed} query={query} data={data} />
      </PageHead>
      {data && <PrintHeading report={data} />}
      <Allowed to="reports.see">
        <Box className={classes.screen ?? ""}>
          <ReportFiles />
        </Box>
      </Allowed>
      <div className={classes.toolbar}>
        {data && <PeriodPicker period={data} preferred={preferred} put={updateQuery} />}
        {isOverview && (
          <SegmentedControl
            className={classes.segments ?? ""}
            ml="auto"
            aria-label={say("costs.unit")}
            value={measure}
            onChange={(value) => updateQuery({ unit: value })}
            data={optionsOf("costs.unit", units)}
          />
        )}
      </div>
      {!isOverview && <ReportOptions name={name} query={query} put={updateQuery} />}
      {error && <LoadError error={error} />}
      {needsUser && <EmptyState title={say("report.person.choose")} />}
      {!needsUser && !data && !error && <Skeleton h={320} />}
      {trend && (
        <Trend
          trend={trend}
          measure={measure}
          isSchoolYear={chosen === "school-year"}
          budget={data?.total.values[costColumnAt.budget] ?? undefined}
        />
      )}
      {isOverview && <ReportOptions name={name} query={query} put={updateQuery} />}
      {data?.rows.length === 0 && <EmptyState title={say(emptyTextKeyOf(name))} />}
      {data && data.rows.length > 0 && (
        <ReportTable
          report={data}
          query={query}
          isByPages={measure === "pages"}
          isLongestFirst={measure === "pages" || measure === "saved"}
        />
      )}
      {data && <ReportNotes report={data} />}
    </>
  );
}

function ReportNotes({ report: { left, notes, zone } }: { readonly report: ReportView }) {
  const { say } = useWords();
  const more = left === undefined ? [] : [say("report.mail.more", { n: left })];
  return [...more, ...notes, say("report.zone", { zone })].map((note) => (
    <Hint key={note} mt="xs">
      {note}
    </Hint>
  ));
}

interface ReportActionsProps extends ReportProps {
  readonly query: Query;
  readonly data: ReportView | undefined;
}

/** Controls beside the page's title: choose another report of the tab, export this one, or have it mailed. */
function ReportActions({ tab, name, allowed, query, data }: ReportActionsProps) {
  const { say, optionsOf } = useWords();
  const [search, setSearch] = useSearchParams();
  const isMailOn = useIsServiceOn()("mail");
  // The filters of one report may not fit another, so only the period is carried over.
  const switchReport = (report: string): void =>
    setSearch([["report", report], ...[...search].filter(([key]) => ["from", "to", "period"].includes(key))]);
  return (
    <div className={classes.actions}>
      {allowed.length > 1 && (
        <NativeSelectField
          aria-label={say("report.choose")}
          value={name}
          change={switchReport}
          data={optionsOf("report", allowed)}
        />
      )}
      {data && (
        <ExportMenu name={name} query={query} isLong={data.left !== undefined && !isAboutDevices(name)} />
      )}
      {name !== "statement" && isMailOn && (
        <Allowed to="local.change">
          <LinkButton
            variant="filled"
            href={`${scheduledMailsUrl}?add=${name === "costs" && tab !== "departments" ? allowed[1] : name}`}
            leftSection={<IconMail aria-hidden />}
          >
            {say("report.mail.monthly")}
          </LinkButton>
        </Allowed>
      )}
    </div>
  );
}

/** Heading that appears only when the page is printed: the site and the period. */
function PrintHeading({ report: { title, site, from, to } }: { readonly report: ReportView }) {
  const { say, calendarDay } = useWords();
  const formatDate = (day: string): string => calendarDay(day);
  return (
    <Text className={classes.paper ?? ""} mb="md">
      {[title, site, say("report.period", { from: formatDate(from), to: formatDate(to) })]
        .filter((part) => part !== "")
        .join(" · ")}
    </Text>
  );
}
