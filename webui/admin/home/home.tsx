// Home page: today in four figures, thirty days as one chart, open tasks, and what works. One screen.
import { Anchor, Button, Card, Grid, Group, SimpleGrid, Skeleton, Stack, Text } from "@mantine/core";
import { IconAlertTriangle, IconBulb, IconChevronRight, IconCircleCheck } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useContext, useState } from "react";
import { Link } from "wouter";
import type { FindingView, StatusView } from "../../../daemon/features/system/routes/status.ts";
import type { DayView } from "../../../daemon/features/reports/routes/overview.ts";
import { Copied } from "../../shared/copied.tsx";
import { Empty } from "../../shared/empty.tsx";
import { lazySection } from "../../shared/lazy-section.tsx";
import { State, toneOfPrinter } from "../../shared/states.tsx";
import { useSession } from "../../shared/session.tsx";
import { useWords } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { printerAt } from "../parts/addresses.ts";
import { printersAsked, statusAsked } from "../parts/queries.ts";
import { findingsAsked, overviewAsked } from "./queries.ts";
import { Budgets } from "../limits/budgets.tsx";
import { BoxFacts } from "../system/box-facts.tsx";
import { fewOfEach, urgentFew } from "./few.ts";
import { FirstSteps } from "./first-steps.tsx";
import { FindFixContext } from "./fixes.ts";
import classes from "./home.module.css";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { ReportPart } from "../reports/report-part.tsx";
import { useWordOfPrinter } from "../printers/printer-words.ts";
import { Section } from "../parts/section.tsx";

/** A site of three hundred printers has one first page, too. */
const mostAlike = 3;
const mostPrinters = 8;

/** Height of the chart with its legend, so that nothing moves when it loads. */
const monthHeight = 292;
const Month = lazySection(() => import("./month.tsx").then((file) => file.Month), monthHeight);

export function Home() {
  const { say } = useWords();
  const { name } = useSession();
  const { data: status, error, refetch } = useQuery(statusAsked);
  const may = usePermissions();
  const seesBox = may("box.see");
  const seesReports = may("reports.see");
  const { data: findings } = useQuery({ ...findingsAsked, enabled: seesBox });
  const { data: overview } = useQuery({ ...overviewAsked, enabled: seesReports });
  if (error && !status) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.home.hello", { name })} />
      <Stack>
        <Allowed to="settings.change">
          <FirstSteps />
        </Allowed>
        {overview ? <Today days={overview.days} /> : seesReports && <Skeleton h={116} />}
        <Grid gap="md">
          <Grid.Col span={{ base: 12, lg: 7 }} order={{ base: 2, lg: 1 }}>
            <Stack>
              {seesReports && (
                <Section title={say("overview.month")}>
                  {overview ? <Month days={overview.days} /> : <Skeleton h={monthHeight} />}
                </Section>
              )}
              <Allowed to="reports.see">
                <Budgets />
                <ReportPart name="departments" />
              </Allowed>
              <Allowed to="printers.see">
                <Section title={say("overview.works")}>
                  <PrintersNow />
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
                {status ? <Waiting status={status} /> : <Skeleton h={120} />}
              </Section>
            </Stack>
          </Grid.Col>
        </Grid>
      </Stack>
    </>
  );
}

/** Figures of today: documents, paper, income, price; beside each, the day before. */
function Today({ days }: { readonly days: readonly DayView[] }) {
  const { say, count, money } = useWords();
  const today = days.at(-1);
  const before = days.at(-2);
  if (!today) return null;
  const pages = ({ mono, color }: DayView): number => mono + color;
  const figures = [
    {
      at: "/admin/jobs/ended",
      figure: count(today.jobs),
      word: say("overview.jobs", { n: today.jobs }),
      was: before && count(before.jobs),
    },
    {
      at: "/admin/jobs/ended",
      figure: count(pages(today)),
      word: `${say("overview.pages", { n: pages(today) })}${today.color > 0 ? ` · ${say("overview.in-color", { n: today.color })}` : ""}`,
      was: before && count(pages(before)),
    },
    {
      at: "/admin/ledger",
      figure: money(today.paidIn),
      word: say("overview.paid-in"),
      was: before && money(before.paidIn),
    },
    {
      at: "/admin/ledger",
      figure: money(today.charged),
      word: say("overview.charged"),
      was: before && money(before.charged),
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

/** Jobs on their way now, each a link to its list. */
function Waiting({ status: { jobs, users } }: { readonly status: StatusView }) {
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
    // Only a print room with orders has a line.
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
  const [showsAll, showAll] = useState(false);
  const needs = findings.filter(({ level }) => level === "needs");
  const all = [...needs, ...findings.filter(({ level }) => level === "advice")];
  const shown = showsAll ? all : fewOfEach(all, ({ code }) => code, mostAlike);
  return (
    <div>
      {needs.length === 0 && (
        <div className={classes.finding}>
          <IconCircleCheck color="var(--mantine-color-green-filled)" aria-hidden />
          <Text fw={550}>{say("admin.home.well")}</Text>
        </div>
      )}
      {shown.map((finding) => (
        <Finding key={`${finding.code} ${finding.subject ?? ""}`} finding={finding} />
      ))}
      {shown.length < all.length && (
        <Button variant="subtle" mt="sm" onClick={() => showAll(true)}>
          {say("overview.more", { n: all.length - shown.length })}
        </Button>
      )}
    </div>
  );
}

/** Shows a finding with the page where it is put right, or the command that does it on the machine; else with the box's advice. */
function Finding({
  finding: { level, code, subject, sentence, remedy, command },
}: {
  readonly finding: FindingView;
}) {
  const { say } = useWords();
  const findFix = useContext(FindFixContext);
  const fix = findFix(code, subject);
  const isNeed = level === "needs";
  return (
    <div className={classes.finding}>
      {isNeed ? (
        <IconAlertTriangle color="var(--mantine-color-red-filled)" aria-hidden />
      ) : (
        <IconBulb color="var(--mantine-color-dimmed)" aria-hidden />
      )}
      <Stack gap="xs" align="flex-start">
        <Text fw={isNeed ? 550 : 400}>{sentence}</Text>
        {fix && (
          <Button component={Link} href={fix.at} variant={isNeed ? "light" : "default"} size="xs">
            {say(fix.label)}
          </Button>
        )}
        {command !== undefined && <Copied label={say("overview.command")} value={command} />}
        {!fix && command === undefined && (
          <Text size="sm" c="dimmed" style={{ overflowWrap: "anywhere" }}>
            {say("overview.machine", { remedy })}
          </Text>
        )}
      </Stack>
    </div>
  );
}

function PrintersNow() {
  const { say, printerName } = useWords();
  const wordOf = useWordOfPrinter();
  const { data: printers } = useQuery(printersAsked);
  if (!printers) return <Skeleton h={80} />;
  if (printers.length === 0)
    return <Empty title={say("admin.printers.none")}>{say("admin.printers.none.hint")}</Empty>;
  const shown = urgentFew(printers, ({ state }) => toneOfPrinter(state) !== "ready", mostPrinters);
  return (
    <Stack gap="xs">
      {shown.map(({ name, makeModel, state, uri }) => (
        <Group key={name} justify="space-between" wrap="nowrap">
          <div style={{ minWidth: 0 }}>
            <Anchor component={Link} href={printerAt(name)} fw={550}>
              {printerName(name)}
            </Anchor>
            <Text size="sm" c="dimmed" truncate>
              {makeModel}
            </Text>
          </div>
          <State tone={toneOfPrinter(state, uri)}>{wordOf(state, uri)}</State>
        </Group>
      ))}
      {shown.length < printers.length && (
        <Anchor component={Link} href="/admin/printers">
          {say("overview.printers", { n: printers.length })}
        </Anchor>
      )}
    </Stack>
  );
}
