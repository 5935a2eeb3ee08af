// Page of a report: bars of the largest lines, then the table. Its period and filters are in the address, and each line leads to its jobs.
import { Box, Button, Group, Skeleton, Stack, Table, Text, TextInput } from "@mantine/core";
import { IconPrinter } from "@tabler/icons-react";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import type { MouseEvent } from "react";
import { useLocation, useSearchParams } from "wouter";
import type { ReportView } from "../../../daemon/features/reports/routes/reports.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { ask } from "../../shared/api.ts";
import { Empty } from "../../shared/empty.tsx";
import { useWords } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";
import { Bars, shown } from "./bars.tsx";
import { addressBehind } from "./behind.ts";
import { Choices } from "./choices.tsx";
import { FileButton, ReportFiles } from "./files.tsx";
import { ReportMails } from "./mails.tsx";
import { isAboutDevices, type ReportName, reportOf } from "./report-address.ts";
import classes from "./report.module.css";

type Row = ReportView["rows"][number];

const formats = ["xlsx", "csv", "pdf"] as const;
/** Lines on the page: a browser draws more slowly than anybody reads. */
const mostShown = 1_000;

/** Says what an empty report means: of some, not that nothing was printed. */
const emptyText = (name: ReportName) =>
  name === "alerts"
    ? "report.alert.none"
    : name === "rarely-used"
      ? "report.rarely-used.none"
      : "report.empty";

export function ReportPage() {
  const name = reportOf(useLocation()[0]);
  return <Report key={name} name={name} />;
}

function Report({ name }: { readonly name: ReportName }) {
  const words = useWords();
  const { say, language } = words;
  const [search, setSearch] = useSearchParams();
  const query = Object.fromEntries(search);
  const { data, error, refetch } = useQuery({
    queryKey: ["report", name, query, language],
    queryFn: () =>
      ask("GET /api/v1/reports/{report}", {
        params: { report: name },
        query: { ...query, limit: mostShown },
      }),
    placeholderData: keepPreviousData,
    enabled: name !== "statement" || query["user"] !== undefined,
  });
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  const put = (change: Readonly<Record<string, string | undefined>>): void =>
    setSearch(
      Object.fromEntries(
        Object.entries({ ...query, ...change }).filter((entry): entry is [string, string] =>
          Boolean(entry[1]),
        ),
      ),
    );
  const isAsked = name === "statement" && query["user"] === undefined;
  return (
    <>
      <PageHead title={say(`admin.page.report-${name}`)}>
        <Group gap="xs" className={classes.screen}>
          {formats.map((as) => (
            <FileButton
              key={as}
              as={as}
              name={name}
              query={query}
              isLong={data?.left !== undefined && !isAboutDevices(name)}
            />
          ))}
          <Button
            variant="default"
            leftSection={<IconPrinter size={18} aria-hidden />}
            onClick={() => window.print()}
          >
            {say("report.print")}
          </Button>
        </Group>
      </PageHead>
      {data && <Paper report={data} />}
      <Allowed to="reports.see">
        <Box className={classes.screen ?? ""}>
          <ReportFiles />
        </Box>
      </Allowed>
      <Choices name={name} query={query} put={put} />
      {data && <Period from={data.from} to={data.to} put={put} />}
      {isAsked ? <Empty title={say("report.person.choose")}>{null}</Empty> : !data && <Skeleton h={320} />}
      {data?.rows.length === 0 && <Empty title={say(emptyText(name))}>{null}</Empty>}
      {data && data.rows.length > 0 && (
        <Stack>
          {data.bars.length > 0 && (
            <Section
              title={(data.bars.length === 1 && data.columns[(data.bars[0] ?? 0) + 1]?.head) || data.title}
            >
              <Bars report={data} />
            </Section>
          )}
          <Figures report={data} query={query} />
          {data.left !== undefined && <Text size="sm">{say("report.mail.more", { n: data.left })}</Text>}
          {data.notes.map((note) => (
            <Text key={note} size="sm" c="dimmed">
              {note}
            </Text>
          ))}
        </Stack>
      )}
      <Allowed to="settings.change">
        <Box mt="md" className={classes.screen ?? ""}>
          {name !== "statement" && <ReportMails name={name} />}
        </Box>
      </Allowed>
    </>
  );
}

/** Line that only paper has: whose report it is, and of which days. */
function Paper({ report: { site, from, to } }: { readonly report: ReportView }) {
  const { say, language } = useWords();
  const dayText = (day: string): string => formatDay(language, Date.parse(day), "UTC");
  return (
    <Text className={classes.paper ?? ""} mb="md">
      {[site, say("report.period", { from: dayText(from), to: dayText(to) })]
        .filter((part) => part !== "")
        .join(" · ")}
    </Text>
  );
}

interface PeriodProps {
  readonly from: string;
  readonly to: string;
  readonly put: (period: { readonly from: string; readonly to: string }) => void;
}

/** Days as `2026-12-01`: the same everywhere in UTC. */
const dayOf = (year: number, month: number, day: number): string =>
  new Date(Date.UTC(year, month, day)).toISOString().slice(0, 10);

function Period({ from, to, put }: PeriodProps) {
  const { say } = useWords();
  const now = new Date();
  const year = now.getFullYear();
  const month = now.getMonth();
  const day = now.getDate();
  const presets = [
    ["report.month", dayOf(year, month, 1), dayOf(year, month, day)],
    ["report.last-month", dayOf(year, month - 1, 1), dayOf(year, month, 0)],
    ["report.year", dayOf(year - 1, month, day + 1), dayOf(year, month, day)],
  ] as const;
  const field = (label: string, value: string, change: (day: string) => void) => (
    <TextInput
      type="date"
      label={label}
      value={value}
      onChange={(event) => {
        if (event.currentTarget.value !== "") change(event.currentTarget.value);
      }}
    />
  );
  return (
    <Group align="flex-end" mb="md" className={classes.screen}>
      {field(say("report.from"), from, (first) => put({ from: first, to }))}
      {field(say("report.to"), to, (last) => put({ from, to: last }))}
      <Button.Group>
        {presets.map(([key, first, last]) => (
          <Button
            key={key}
            variant={first === from && last === to ? "light" : "default"}
            onClick={() => put({ from: first, to: last })}
          >
            {say(key)}
          </Button>
        ))}
      </Button.Group>
    </Group>
  );
}

interface FiguresProps {
  readonly report: ReportView;
  /** Facts to which the report is narrowed. */
  readonly query: Readonly<Record<string, string>>;
}

function Figures({ report, query }: FiguresProps) {
  const words = useWords();
  const [, go] = useLocation();
  const { columns, rows, total } = report;
  const line = (row: Row, strong: boolean) => (
    <Table.Tr key={`${row.key} ${row.name}`} fw={strong ? 650 : undefined}>
      <Table.Th scope="row" fw={strong ? 650 : 450}>
        <Behind address={addressBehind(report, query, row)}>{row.name}</Behind>
      </Table.Th>
      {row.values.map((value, i) => (
        <Table.Td key={columns[i + 1]?.head} ta="right">
          <Behind
            address={value ? addressBehind(report, query, row, columns[i + 1]) : undefined}
            isSame={!columns[i + 1]?.saved && !columns[i + 1]?.cause}
          >
            {shown(words, value, columns[i + 1]?.kind)}
          </Behind>
        </Table.Td>
      ))}
    </Table.Tr>
  );
  /** One listener for thousands of figures. */
  const follow = (event: MouseEvent): void => {
    const address = event.target instanceof Element && event.target.closest("a")?.getAttribute("href");
    if (!address || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    go(address);
  };
  return (
    <Table.ScrollContainer
      type="native"
      minWidth={Math.min(760, 110 * columns.length)}
      className={classes.figures ?? ""}
    >
      <Table
        className="figures"
        highlightOnHover
        verticalSpacing={8}
        aria-label={report.title}
        onClick={follow}
      >
        <Table.Thead>
          <Table.Tr>
            {columns.map(({ head, kind }) => (
              <Table.Th key={head} ta={kind === "text" ? "left" : "right"}>
                {head}
              </Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>{rows.map((row) => line(row, false))}</Table.Tbody>
        <Table.Tfoot>{line(total, true)}</Table.Tfoot>
      </Table>
    </Table.ScrollContainer>
  );
}

interface BehindProps {
  readonly address: string | undefined;
  /** Leads where the name of its line leads: the keyboard passes it. */
  readonly isSame?: boolean;
  readonly children: string;
}

/** Leads to the jobs behind a line or a figure. */
function Behind({ address, isSame = false, children }: BehindProps) {
  if (address === undefined) return children;
  return (
    <a href={address} className={classes.behind} {...(isSame ? { tabIndex: -1 } : {})}>
      {children}
    </a>
  );
}
