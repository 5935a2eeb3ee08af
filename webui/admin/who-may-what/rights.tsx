// Page of access rights, shown as a matrix with a row for each user group and a column for each printer
// function. The matrix applies to all printers, to a printer group, or to one printer.
import { Group, Select, Table, Text, UnstyledButton } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { UnitView } from "#features/people/routes/units.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SearchField, SubmitButton } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, PendingPage, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { printerFunctions } from "#words/choices.ts";
import { containsText, foldForSearch } from "#words/index.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { GroupInput } from "../parts/inputs/unit-input.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { usePrinters } from "../parts/queries.ts";
import { unitsQuery, unitTitle } from "../parts/unit-kinds.ts";
import { everybody } from "./cards/overview.ts";
import { markOf, RightLegend, RightMark } from "./right-mark.tsx";
import {
  type GroupRights,
  type PrinterFunction,
  type PrinterSelection,
  type Tick,
  tickAt,
  useTicks,
} from "./ticks.ts";

/**
 * Page with the table of what each user group may do, and a picker for the printers that the table applies
 * to.
 */
export function RightsPage() {
  const { say } = useWords();
  const printers = usePrinters();
  const [selected, setSelected] = useState<string | null>(null);
  const printerGroups = [...new Set(printers.flatMap(({ groups = [] }) => groups))].sort((a, b) =>
    a.localeCompare(b),
  );
  const scope: PrinterSelection =
    selected === null
      ? {}
      : selected.startsWith(groupPrefix)
        ? { printerGroup: selected.slice(groupPrefix.length) }
        : { printer: selected };
  return (
    <>
      <PageHead hint={say("right.hint")}>
        <Select
          aria-label={say("right.printer")}
          placeholder={say("right.printer.all")}
          value={selected}
          onChange={setSelected}
          data={[
            ...(printerGroups.length === 0
              ? []
              : [
                  {
                    group: say("right.printer.groups"),
                    items: printerGroups.map((name) => ({ value: groupPrefix + name, label: name })),
                  },
                ]),
            {
              group: say("right.printer.one"),
              items: printers.map(({ name, title }) => ({ value: name, label: title ?? name })),
            },
          ]}
          searchable={printers.length > searchThreshold}
          limit={maxRows}
          clearable
          clearButtonProps={{ "aria-label": say("right.printer.all") }}
        />
      </PageHead>
      <RightsTable {...scope} />
    </>
  );
}

/**
 * Prefix that tells a printer group from a single printer in the drop-down's values. No printer name starts
 * with it.
 */
const groupPrefix = "/";

/**
 * Matrix of user groups and printer functions. It applies to all printers, to a printer group, or to one
 * printer.
 */
export function RightsTable(scope: PrinterSelection) {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/rights", { query: { printer: scope.printer ?? "" } });
  const printers = usePrinters();
  const { data: groups } = useQuery(unitsQuery("group"));
  const [filter, setFilter] = useState("");
  const functions = useGivableFunctions();
  const { act, change, pressed } = useTicks(scope);
  if (!data) return <PendingPage error={error} height={240} />;
  const rows = buildRows(data.rights, groups?.units ?? []);
  const found = rows.filter(({ title }) => containsText(foldForSearch(title ?? ""), foldForSearch(filter)));
  const groupsOfPrinter = printers.find(({ name }) => name === scope.printer)?.groups ?? [];
  const ownTickOf = (row: Row, name: PrinterFunction): Tick | undefined => {
    const pending = pressed(row.group, name);
    return pending === undefined ? tickAt(row, name, scope) : (pending ?? undefined);
  };
  const rowTickOf = (row: Row, name: PrinterFunction): Tick | undefined => {
    const isNarrowed = scope.printer !== undefined || scope.printerGroup !== undefined;
    const ticks = [
      ownTickOf(row, name),
      combineTicks(groupsOfPrinter.map((printerGroup) => tickAt(row, name, { printerGroup }))),
      isNarrowed ? tickAt(row, name, {}) : undefined,
    ];
    return ticks.includes("never") ? "never" : ticks.find((tick) => tick !== undefined);
  };
  const rowsByGroup = new Map(rows.map((row) => [foldForSearch(row.group), row]));
  const shownTickOf = (row: Row, name: PrinterFunction): Tick | undefined =>
    combineTicks(listApplyingRows(rowsByGroup, row).map((each) => rowTickOf(each, name)));
  return (
    <>
      {rows.length > searchThreshold && <SearchField mb="md" maw={420} value={filter} change={setFilter} />}
      <Table.ScrollContainer minWidth={820}>
        <Table aria-label={say("admin.page.rights")} stickyHeader>
          <Table.Thead>
            <Table.Tr>
              <Table.Th>{say("right.group")}</Table.Th>
              {functions.map((name) => (
                <Table.Th key={name} ta="center" fz="xs">
                  {say(`right.${name}`)}
                </Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <SteadyRows as="tbody">
            {found.slice(0, maxRows).map((row) => {
              const title = row.title ?? say("right.everybody");
              return (
                <Table.Tr key={row.group}>
                  <Table.Th scope="row">{title}</Table.Th>
                  {functions.map((name) => (
                    <Table.Td key={name} ta="center" p={0}>
                      <RightCell
                        label={`${title} · ${say(`right.${name}`)}`}
                        tick={ownTickOf(row, name)}
                        shown={shownTickOf(row, name)}
                        change={(tick) => change(row.group, name, tick)}
                      />
                    </Table.Td>
                  ))}
                </Table.Tr>
              );
            })}
          </SteadyRows>
        </Table>
      </Table.ScrollContainer>
      {found.length === 0 && <Text size="sm">{say("table.none")}</Text>}
      {found.length > maxRows && (
        <Text size="sm">{say("table.capped", { n: maxRows, total: found.length })}</Text>
      )}
      <RightLegend />
      <Hint>{say("right.ifax.hint")}</Hint>
      <ProblemNotice error={act.error} />
      <AddGroupForm
        isAdding={act.isPending}
        add={(group, done) => act.mutate({ group, name: "print", tick: true }, { onSuccess: done })}
      />
    </>
  );
}

/** The right "Admin" releases the documents of all sites, so one site's administrator does not give it. */
function useGivableFunctions(): readonly PrinterFunction[] {
  const may = usePermissions();
  return printerFunctions.filter(
    (name) => (name !== "admin" || may("prices.change")) && (name !== "free" || may("money.shown")),
  );
}

/**
 * Above `searchThreshold` rows a search field appears, and at most `maxRows` are drawn: a university has
 * hundreds of groups.
 */
const searchThreshold = 20;
const maxRows = 50;

interface Row extends GroupRights {
  /** The group's display name. The "everybody else" row has none. */
  readonly title?: string;
  /** No yes or no is set for this group, so its members get the rights of the "everybody else" row. */
  readonly follows?: boolean;
  /** The groups that this group is in. */
  readonly parents?: readonly string[];
}

/**
 * Orders the rows of the access rights matrix: user groups that have rights set, then "everybody else", then
 * user groups that have none set.
 */
function buildRows(rights: readonly GroupRights[], units: readonly UnitView[]): readonly Row[] {
  const unitsByName = new Map(units.map((unit) => [foldForSearch(unit.name), unit]));
  const ticked = rights.filter(({ group }) => group !== everybody);
  const known = new Set(ticked.map(({ group }) => foldForSearch(group)));
  const empty = { all: {}, printers: {} };
  const toRow = (row: GroupRights, follows: boolean): Row => {
    const unit = unitsByName.get(foldForSearch(row.group));
    return { ...row, follows, title: unit ? unitTitle(unit) : row.group, parents: unit?.parents ?? [] };
  };
  return [
    ...ticked.map((row) => toRow(row, row.onlyNever === true)),
    rights.find(({ group }) => group === everybody) ?? { group: everybody, ...empty },
    ...units
      .filter(({ name, closed }) => !closed && !known.has(foldForSearch(name)))
      .map(({ name }) => toRow({ group: name, ...empty }, true)),
  ];
}

/** Lists the rows that apply to a group's members: its own, those of all its parents, and maybe everybody's. */
function listApplyingRows(rowsByGroup: ReadonlyMap<string, Row>, row: Row): readonly Row[] {
  const found = new Set([row]);
  for (const { parents = [] } of found)
    for (const parent of parents.flatMap((name) => rowsByGroup.get(foldForSearch(name)) ?? []))
      found.add(parent);
  const fallback = rowsByGroup.get(everybody);
  return fallback && [...found].every(({ follows }) => follows) ? [...found, fallback] : [...found];
}

/** Combines settings of equal rank: never wins over yes, and yes over no. */
const combineTicks = (ticks: readonly (Tick | undefined)[]): Tick | undefined =>
  (["never", true, false] as const).find((tick) => ticks.includes(tick));

function AddGroupForm({
  isAdding,
  add,
}: {
  readonly isAdding: boolean;
  readonly add: (group: string, done: () => void) => void;
}) {
  const { say } = useWords();
  const form = useFields({ group: "" });
  const { group } = form.values;
  return (
    <Form isReady={group.trim() !== ""} onSubmit={() => add(group.trim(), form.reset)}>
      <Group align="flex-end" mt="md">
        <GroupInput label={say("right.add.group")} aria-required {...form.bind("group")} />
        <SubmitButton variant="default" loading={isAdding}>
          {say("right.add")}
        </SubmitButton>
      </Group>
    </Form>
  );
}

interface RightCellProps {
  readonly label: string;
  readonly tick: Tick | undefined;
  /** The value that applies: the cell's own, or one from a wider set of printers or from a parent group. */
  readonly shown: Tick | undefined;
  readonly change: (tick: Tick | null) => void;
}

const nextTicks = { unset: true, yes: false, no: "never", never: null } as const;

/** One cell of the rights table: one right for one group. Clicking cycles through unset, yes, no and never. */
function RightCell({ label, tick, shown, change }: RightCellProps) {
  const { say } = useWords();
  // A value that is overruled stays visible, faded, so that each click shows a change.
  const mark = tick ?? shown;
  const word = say(`right.${markOf(mark)}`);
  return (
    <UnstyledButton
      w="100%"
      py="xs"
      ta="center"
      aria-label={`${label} : ${word}`}
      title={word}
      style={{ opacity: tick === undefined || tick !== shown ? 0.45 : 1 }}
      data-repeats
      onClick={() => change(nextTicks[markOf(tick)])}
    >
      <RightMark tick={mark} />
    </UnstyledButton>
  );
}
