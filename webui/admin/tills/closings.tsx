// Page of the tills' cash counts, and of the closing of their accounts for each day, month and year. It also
// offers a year's archive for download, which can be verified without Quoin.

import { Box, Button, Menu, Text } from "@mantine/core";
import { IconChevronDown, IconDownload } from "@tabler/icons-react";
import { useState } from "react";
import { useSearchParams } from "wouter";
import type { TillLineView } from "#features/tills/routes.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { nameActor } from "#words/actors.ts";
import { formatSpan } from "#words/format.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { useLedgerYears } from "../parts/ledger-years.ts";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { RecountForm } from "./count.tsx";
import { TillList, TillSelect } from "./tills.tsx";

export function ClosingsPage() {
  const words = useWords();
  const { say } = words;
  const may = usePermissions();
  const [wrongCount, setWrongCount] = useState<TillLineView>();
  const close = (): void => setWrongCount(undefined);
  const [search] = useSearchParams();
  const { data: tillList } = useApi("GET /api/v1/tills");
  const till =
    search.get("till") ?? (tillList?.tills.find(({ automatic }) => !automatic) ?? tillList?.tills[0])?.name;
  const { data, error } = useApi("GET /api/v1/tills/{till}/lines", {
    params: { till: till ?? "" },
    query: { closings: "true", limit: 1_000 },
    enabled: till !== undefined,
  });
  const correctColumn: Column<TillLineView> = {
    key: "correct",
    head: say("till.recount"),
    act: true,
    show: (line) =>
      line.act === "counted" && (
        <Button size="xs" variant="default" onClick={() => setWrongCount(line)}>
          {say("till.recount")}
        </Button>
      ),
  };
  return (
    <>
      <PageHead hint={say("till.closings.hint")}>
        <Allowed to="ledger.verify">
          <ArchiveMenu />
        </Allowed>
      </PageHead>
      <DataTable
        columns={may("money.correct") ? [...buildColumns(words), correctColumn] : buildColumns}
        rows={tillList && tillList.tills.length === 0 ? [] : data?.lines}
        error={error}
        keyOf={({ id }) => id}
        empty="till.closings.none"
        tools={<TillSelect tills={tillList?.tills ?? []} value={till} />}
      />
      <Aside title={say("till.recount")} close={close}>
        {till && wrongCount && (
          <RecountForm till={till} count={wrongCount.id} name={nameLine(words, wrongCount)} close={close} />
        )}
      </Aside>
      {/* Cashiers must not see the expected amounts before they count. */}
      <Allowed to="money.see">
        {tillList && tillList.tills.length > 0 && (
          <Box mt="lg">
            <TillList tills={tillList.tills} />
          </Box>
        )}
      </Allowed>
    </>
  );
}

function ArchiveMenu() {
  const { say } = useWords();
  const years = useLedgerYears();
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <Button
          variant="default"
          leftSection={<IconDownload aria-hidden />}
          rightSection={<IconChevronDown size={16} aria-hidden />}
        >
          {say("till.archive")}
        </Button>
      </Menu.Target>
      <Menu.Dropdown>
        {years.map((year) => (
          <Menu.Item key={year} component="a" href={`/api/v1/ledger/archive?year=${year}`}>
            {year}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}

/** A payment that was undone counts neither as taken nor as given back. */
const totalsOf = ({ closing, counted, takings }: TillLineView) => ({
  receipts: (closing ?? counted)?.receipts ?? 0,
  taken: takings?.taken ?? 0,
  back: takings?.back ?? 0,
});

const nameLine = ({ say, moment, language }: Words, { closing, at }: TillLineView): string =>
  closing
    ? `${say(`till.span.${closing.span}`)} · ${formatSpan(language, closing.span, Date.parse(closing.start), "UTC")}`
    : `${say("till.act.counted")} · ${moment(at)}`;

/** A till's last counts and closings, with what each took. */
export function LastClosings({ till }: { readonly till: string }) {
  const words = useWords();
  const { say, money } = words;
  const { data } = useApi("GET /api/v1/tills/{till}/lines", {
    params: { till },
    query: { closings: "true", limit: 5 },
  });
  const link = (
    <SectionLink href={`/admin/cash-desk/closings?till=${till}`}>{say("till.closings.all")}</SectionLink>
  );
  return (
    <Section title={say("admin.page.closings")} aside={link}>
      {data?.lines.length === 0 && <Hint>{say("till.closings.none.hint")}</Hint>}
      {data?.lines.map((line) => (
        <Text key={line.id} size="sm">
          {nameLine(words, line)} · {say("till.taken")} {money(totalsOf(line).taken)}
        </Text>
      ))}
    </Section>
  );
}

function buildColumns(words: Words): Column<TillLineView>[] {
  const { say, language } = words;
  return [
    {
      key: "what",
      head: say("till.closing"),
      text: (line) => nameLine(words, line),
      sort: ({ line }) => line,
    },
    {
      key: "by",
      head: say("till.cashier"),
      text: (line) => (line.closing ? "" : nameActor(language, line)),
      cell: ({ closing, by }) => (closing ? "" : by),
    },
    { key: "receipts", head: say("till.receipts.count"), quantity: (line) => totalsOf(line).receipts },
    { key: "taken", head: say("till.taken"), amount: (line) => totalsOf(line).taken },
    { key: "back", head: say("till.back"), amount: (line) => totalsOf(line).back },
    { key: "difference", head: say("till.act.difference"), amount: (line) => line.difference ?? 0 },
    {
      key: "ever",
      head: say("till.ever"),
      amount: ({ closing }) => closing && closing.ever.taken - closing.ever.back,
    },
  ];
}
