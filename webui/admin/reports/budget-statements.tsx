// Closed months: closes the next one, and offers each budget's statement and the journal as files.
import { Alert, Group, Stack, Text } from "@mantine/core";
import { useSearchParams } from "wouter";
import type { BudgetStatementView } from "#features/reports/routes/budget-statements.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { FileButton } from "#shared/file-links.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { StatementLinks } from "#shared/money/statement-links.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { formatMonth } from "#words/format.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { SectionLink } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { AccountingExport } from "./accounting-export.tsx";

export function BudgetStatementsPage() {
  const { say, language } = useWords();
  const [search, setSearch] = useSearchParams();
  const chosen = search.get("month");
  const { data, error } = useApi("GET /api/v1/budget-statements", { query: chosen ? { month: chosen } : {} });
  const { month, months = [], closable, silentBoxes = [], awaitedBoxes = [] } = data ?? {};
  const empty = month === undefined ? "statement.none" : "statement.no-budget";
  return (
    <>
      <PageHead hint={say("statement.hint")}>
        <Allowed to="ledger.verify">
          {month !== undefined && <JournalLinks month={month} />}
          <AsideButton label={say("bookkeeping.export")}>
            <AccountingExport month={month} />
          </AsideButton>
        </Allowed>
        <Allowed to="prices.change">
          {closable !== undefined && (
            <AsideButton
              key={closable}
              variant="filled"
              label={say("statement.close", { month: formatMonth(language, closable) })}
            >
              <MonthClosing
                month={closable}
                isFirst={months.length === 0}
                awaitedBoxes={awaitedBoxes}
                unconfirmedTime={data?.unconfirmedTime}
                onClosed={() => setSearch({})}
              />
            </AsideButton>
          )}
        </Allowed>
      </PageHead>
      {silentBoxes.map((name) => (
        <Alert key={name} color="yellow" mb="sm">
          {say("statement.note.silent", { name })}
        </Alert>
      ))}
      <Allowed to="ledger.verify">
        <MonthVat month={month} />
      </Allowed>
      <DataTable
        name={`${say("admin.page.budget-statements")} ${month ?? ""}`}
        columns={buildColumns}
        rows={data?.statements}
        error={error}
        keyOf={({ number }) => number}
        empty={{ title: say(empty), hint: say(`${empty}.hint`) }}
        tools={
          month !== undefined && (
            <SelectField
              w={180}
              aria-label={say("statement.month")}
              value={month}
              data={months.map((value) => ({ value, label: formatMonth(language, value) }))}
              change={(value) => setSearch({ month: value })}
            />
          )
        }
      />
    </>
  );
}

function MonthVat({ month }: { readonly month: string | undefined }) {
  const { say, money, language } = useWords();
  const year = Number(month?.slice(0, 4) ?? new Date().getFullYear());
  const { data } = useApi("GET /api/v1/ledger/vat", { query: { year } });
  const vat = data?.months.reduce((sum, each) => sum + (each.month === month ? each.amount : 0), 0);
  return (
    <Group fz="sm" mb="sm">
      {month &&
        vat !== undefined &&
        say("admin.vat.of", { month: formatMonth(language, month), amount: money(vat) })}
      <SectionLink href={`/admin/vat?year=${year}`}>{say("admin.vat.all")}</SectionLink>
    </Group>
  );
}

function JournalLinks({ month }: { readonly month: string }) {
  const { say } = useWords();
  return (["xlsx", "csv"] as const).map((as) => (
    <FileButton key={as} href={`/api/v1/closed-months/${month}/journal?as=${as}`}>
      {say("statement.journal", { format: say(`report.file.${as}`) })}
    </FileButton>
  ));
}

interface MonthClosingProps {
  readonly month: string;
  readonly isFirst: boolean;
  readonly awaitedBoxes: readonly string[];
  readonly unconfirmedTime: number | undefined;
  readonly onClosed: () => void;
}

/** Asks first, because a month cannot be reopened. */
function MonthClosing({ month, isFirst, awaitedBoxes, unconfirmedTime, onClosed }: MonthClosingProps) {
  const { say, date } = useWords();
  const close = useApiAction(
    "PUT /api/v1/closed-months/{month}",
    { params: { month }, query: { skipUnused: "true" } },
    onClosed,
  );
  const { data } = useApi("GET /api/v1/budgets");
  const uncoded = data?.budgets.flatMap(({ code, title }) => (code ? [] : [title])) ?? [];
  return (
    <Stack align="flex-start">
      <Text>{say("statement.close.hint")}</Text>
      {isFirst && <Text>{say("statement.close.first")}</Text>}
      {unconfirmedTime !== undefined && (
        <Alert color="yellow">{say("statement.close.unconfirmed", { time: date(unconfirmedTime) })}</Alert>
      )}
      {awaitedBoxes.map((name) => (
        <Alert key={name} color="yellow">
          {say("statement.close.awaited", { name })}
        </Alert>
      ))}
      {uncoded.length > 0 && (
        <Text fw={550}>
          {say("statement.close.uncoded", {
            names: [...uncoded.slice(0, 10), ...(uncoded.length > 10 ? ["…"] : [])].join(", "),
          })}
        </Text>
      )}
      <ProblemNotice error={close.error} />
      <ActionButton action={close} variant="filled">
        {say("statement.close.confirm")}
      </ActionButton>
    </Stack>
  );
}

function buildColumns({ say }: Words): Column<BudgetStatementView>[] {
  const amounts = (["opening", "allocated", "charged", "refunded", "closing"] as const).map(
    (key): Column<BudgetStatementView> => ({
      key,
      head: say(`statement.column.${key}`),
      amount: (statement) => statement[key],
    }),
  );
  return [
    { key: "budget", head: say("statement.column.budget"), text: ({ title }) => title, strong: true },
    { key: "number", head: say("statement.column.number") },
    { key: "code", head: say("statement.column.code") },
    ...amounts,
    {
      key: "files",
      head: say("statement.column.files"),
      show: (statement) => <StatementLinks statement={statement} path="/api/v1/budget-statements" />,
      act: true,
    },
  ];
}
