// Console home page, kept to one screen: today's four key figures, a 30-day chart, open tasks and the system
// status.
import { Anchor, Button, Card, Grid, Group, SimpleGrid, Skeleton, Stack, Text } from "@mantine/core";
import { IconAlertTriangle, IconBulb, IconChevronRight, IconCircleCheck } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useContext, useState } from "react";
import { Link } from "wouter";
import type { DayView } from "../../../daemon/features/reports/routes/overview.ts";
import type { FindingView, StatusView } from "../../../daemon/features/system/routes/status.ts";
import { CopyField } from "../../shared/copy-field.tsx";
import { EmptyState } from "../../shared/empty.tsx";
import { lazySection } from "../../shared/lazy-section.tsx";
import { useSession } from "../../shared/session.tsx";
import { StatusBadge, toneOfPrinter } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Budgets } from "../limits/budgets.tsx";
import { LoadError } from "../parts/load-error.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { printersQuery, statusQuery } from "../parts/queries.ts";
import { Section } from "../parts/section.tsx";
import { printerUrl } from "../parts/urls.ts";
import { usePrinterStateLabel } from "../printers/printer-words.ts";
import { ReportExcerpt } from "../reports/report-part.tsx";
import { BoxFacts } from "../system/box-facts.tsx";
import { UnfinishedSetupNotice } from "./first-steps.tsx";
import { FindFixContext } from "./fixes.ts";
import classes from "./home.module.css";
import { findingsQuery, overviewQuery } from "./queries.ts";
import { limitPerKind, limitUrgentFirst } from "./shorten-lists.ts";

/** Limits that keep the page to one screen even with 300 printers. */
const maxFindingsPerCode = 3;
const maxPrinters = 8;

/** Height of the chart with its legend, so that nothing moves when it loads. */
const monthHeight = 292;
const MonthChart = lazySection(
  () => import("./thirty-day-chart.tsx").then((file) => file.MonthChart),
  monthHeight,
);

export function HomePage() {
  const { say } = useWords();
  const { name } = useSession();
  const { data: status, error, refetch } = useQuery(statusQuery);
  const may = usePermissions();
  const seesBox = may("box.see");
  const seesReports = may("reports.see");
  const { data: findings } = useQuery({ ...findingsQuery, enabled: seesBox });
  const { data: overview } = useQuery({ ...overviewQuery, enabled: seesReports });
  if (error && !status) return <LoadError error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.home.hello", { name })} />
      <Stack>
        <Allowed to="settings.change">
          <UnfinishedSetupNotice />
        </Allowed>
        {overview ? <TodayFigures days={overview.days} /> : seesReports && <Skeleton h={116} />}
        <Grid gap="md">
          <Grid.Col span={{ base: 12, lg: 7 }} order={{ base: 2, lg: 1 }}>
            <Stack>
              {seesReports && (
                <Section title={say("overview.month")}>
                  {overview ? <MonthChart days={overview.days} /> : <Skeleton h={monthHeight} />}
                </Section>
              )}
              <Allowed to="reports.see">
                <Budgets />
                <ReportExcerpt name="departments" />
              </Allowed>
              <Allowed to="printers.see">
                <Section title={say("overview.works")}>
                  <PrinterStates />
                  {seesBox && (status ? <BoxFacts status={status} brief /> : <Skeleton h={120} />)}
                </Section>
              </Allowed>
            </Stack>
          </Grid.Col>
          <Grid.Col span={{ base: 12, lg: 5 }} order={{ base: 1, lg: 2 }}>
            <Stack>
              {seesBox && (
                <Section title={say("admin.home.needs")}>
                  {findings ? <Findings findings={findings} /> : <Skeleton h={120} />}
                </Section>
              )}
              <Section title={say("overview.waiting")}>
                {status ? <CurrentCounts status={status} /> : <Skeleton h={120} />}
              </Section>
            </Stack>
          </Grid.Col>
        </Grid>
      </Stack>
    </>
  );
}

/** Today's jobs, pages, payments and charges, each with yesterday's figure. */
function TodayFigures({ days }: { readonly days: readonly DayView[] }) {
  const { say, count, money } = useWords();
  const today = days.at(-1);
  const yesterday = days.at(-2);
  if (!today) return null;
  const countPages = ({ mono, color }: DayView): number => mono + color;
  const figures = [
    {
      at: "/admin/jobs/ended",
      figure: count(today.jobs),
      word: say("overview.jobs", { n: today.jobs }),
      was: yesterday && count(yesterday.jobs),
    },
    {
      at: "/admin/jobs/ended",
      figure: count(countPages(today)),
      word: `${say("overview.pages", { n: countPages(today) })}${today.color > 0 ? ` · ${say("overview.in-color", { n: today.color })}` : ""}`,
      was: yesterday && count(countPages(yesterday)),
    },
    {
      at: "/admin/ledger",
      figure: money(today.paidIn),
      word: say("overview.paid-in"),
      was: yesterday && money(yesterday.paidIn),
    },
    {
      at: "/admin/ledger",
      figure: money(today.charged),
      word: say("overview.charged"),
      was: yesterday && money(yesterday.charged),
    },
  ];
  return (
    <section aria-label={say("overview.today")}>
      <SimpleGrid cols={{ base: 2, md: 4 }}>
        {figures.map(({ at, figure, word, was }) => (
          <Card
            key={word}
            component={Link}
            href={at}
            bg="var(--quoin-card)"
            shadow="sm"
            p="md"
            className={classes.figure}
          >
            <Text size="sm" c="dimmed">
              {say("overview.today")}
            </Text>
            <Text className="figures" fz={{ base: 24, sm: 32 }} fw={650} lh={1.2}>
              {figure}
            </Text>
            <Text>{word}</Text>
            {was !== undefined && (
              <Text size="sm" c="dimmed" className="figures">
                {say("overview.yesterday", { what: was })}
              </Text>
            )}
          </Card>
        ))}
      </SimpleGrid>
    </section>
  );
}

/** Current counts of jobs and users, each linking to its list. */
function CurrentCounts({ status: { jobs, users } }: { readonly status: StatusView }) {
  const { say, count } = useWords();
  const owned = jobs.held - jobs.unclaimed;
  const may = usePermissions();
  const lines = [
    { at: "/admin/jobs", to: "jobs.see", n: owned, word: say("admin.home.held", { n: owned }) },
    {
      at: "/admin/jobs/printing",
      to: "jobs.see",
      n: jobs.printing,
      word: say("admin.home.printing", { n: jobs.printing }),
    },
    {
      at: "/admin/jobs/unclaimed",
      to: "jobs.change",
      n: jobs.unclaimed,
      word: say("admin.home.unclaimed", { n: jobs.unclaimed }),
    },
    // Show the print room's count only when the print room has orders.
    ...(jobs.orders > 0
      ? ([
          {
            at: "/admin/orders",
            to: "jobs.change",
            n: jobs.orders,
            word: say("admin.home.orders", { n: jobs.orders }),
          },
        ] as const)
      : []),
    { at: "/admin/accounts", to: "people.see", n: users, word: say("admin.home.people", { n: users }) },
  ] as const;
  return (
    <div>
      {lines
        .filter(({ to }) => may(to))
        .map(({ at, n, word }) => (
          <Link key={at} href={at} className={classes.line}>
            <Text fw={650} className="figures" ta="right" component="span">
              {count(n)}
            </Text>
            <span>{word}</span>
            <IconChevronRight size={16} aria-hidden />
          </Link>
        ))}
    </div>
  );
}

function Findings({ findings }: { readonly findings: readonly FindingView[] }) {
  const { say } = useWords();
  const [showsAll, setShowsAll] = useState(false);
  const urgent = findings.filter(({ level }) => level === "needs");
  const all = [...urgent, ...findings.filter(({ level }) => level === "advice")];
  const visible = showsAll ? all : limitPerKind(all, ({ code }) => code, maxFindingsPerCode);
  return (
    <div>
      {urgent.length === 0 && (
        <div className={classes.finding}>
          <IconCircleCheck color="var(--mantine-color-green-filled)" aria-hidden />
          <Text fw={550}>{say("admin.home.well")}</Text>
        </div>
      )}
      {visible.map((finding) => (
        <Finding key={`${finding.code} ${finding.subject ?? ""}`} finding={finding} />
      ))}
      {visible.length < all.length && (
        <Button variant="subtle" mt="sm" onClick={() => setShowsAll(true)}>
          {say("overview.more", { n: all.length - visible.length })}
        </Button>
      )}
    </div>
  );
}

/**
 * Shows a problem that the box reports, with a link to the page where it is fixed or a shell command that
 * fixes it. If there is neither, shows the box's advice.
 */
function Finding({
  finding: { level, code, subject, sentence, remedy, command },
}: {
  readonly finding: FindingView;
}) {
  const { say } = useWords();
  const findFix = useContext(FindFixContext);
  const fix = findFix(code, subject);
  const isUrgent = level === "needs";
  return (
    <div className={classes.finding}>
      {isUrgent ? (
        <IconAlertTriangle color="var(--mantine-color-red-filled)" aria-hidden />
      ) : (
        <IconBulb color="var(--mantine-color-dimmed)" aria-hidden />
      )}
      <Stack gap="xs" align="flex-start">
        <Text fw={isUrgent ? 550 : 400}>{sentence}</Text>
        {fix && (
          <Button component={Link} href={fix.at} variant={isUrgent ? "light" : "default"} size="xs">
            {say(fix.label)}
          </Button>
        )}
        {command !== undefined && <CopyField label={say("overview.command")} value={command} />}
        {!fix && command === undefined && (
          <Text size="sm" c="dimmed" style={{ overflowWrap: "anywhere" }}>
            {say("overview.machine", { remedy })}
          </Text>
        )}
      </Stack>
    </div>
  );
}

function PrinterStates() {
  const { say, printerName } = useWords();
  const describePrinterState = usePrinterStateLabel();
  const { data: printers } = useQuery(printersQuery);
  if (!printers) return <Skeleton h={80} />;
  if (printers.length === 0)
    return <EmptyState title={say("admin.printers.none")}>{say("admin.printers.none.hint")}</EmptyState>;
  const visible = limitUrgentFirst(printers, ({ state }) => toneOfPrinter(state) !== "ready", maxPrinters);
  return (
    <Stack gap="xs">
      {visible.map(({ name, makeModel, state, uri }) => (
        <Group key={name} justify="space-between" wrap="nowrap">
          <div style={{ minWidth: 0 }}>
            <Anchor component={Link} href={printerUrl(name)} fw={550}>
              {printerName(name)}
            </Anchor>
            <Text size="sm" c="dimmed" truncate>
              {makeModel}
            </Text>
          </div>
          <StatusBadge tone={toneOfPrinter(state, uri)}>{describePrinterState(state, uri)}</StatusBadge>
        </Group>
      ))}
      {visible.length < printers.length && (
        <Anchor component={Link} href="/admin/printers">
          {say("overview.printers", { n: printers.length })}
        </Anchor>
      )}
    </Stack>
  );
}
