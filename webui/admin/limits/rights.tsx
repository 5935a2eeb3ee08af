// Page of access rights: a row for each group, a column for each function, for all printers, a group of them, or one.
import { Button, Group, Select, Skeleton, Table, Text, TextInput, UnstyledButton } from "@mantine/core";
import { IconCheck, IconMinus, IconX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { UnitView } from "../../../daemon/features/people/routes/units.ts";
import { plain } from "../../../daemon/words/index.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { printersAsked } from "../parts/queries.ts";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { unitsAsked, unitTitle } from "../parts/unit-kinds.ts";
import { type GroupRights, type PrinterFunction, type PrinterSelection, useTicks } from "./ticks.ts";

const functions = [
  "print",
  "print-color",
  "copy",
  "copy-color",
  "scan-file",
  "scan-efile",
  "scan-mail",
  "fax",
  "ifax",
  "admin",
  "free",
] as const satisfies readonly PrinterFunction[];
type Tick = boolean | undefined;

/** Page with the matrix of rights, and the choice of the printers that it applies to. */
export function Rights() {
  const { say } = useWords();
  const { data: printers = [] } = useQuery(printersAsked);
  const [chosen, choose] = useState<string | null>(null);
  const printerGroups = [...new Set(printers.flatMap(({ groups = [] }) => groups))].sort((a, b) =>
    a.localeCompare(b),
  );
  const place: PrinterSelection =
    chosen === null
      ? {}
      : chosen.startsWith(groupMark)
        ? { printerGroup: chosen.slice(groupMark.length) }
        : { printer: chosen };
  return (
    <>
      <PageHead title={say("admin.page.rights")} hint={say("right.hint")}>
        <Select
          aria-label={say("right.printer")}
          placeholder={say("right.printer.all")}
          value={chosen}
          onChange={choose}
          data={[
            ...(printerGroups.length === 0
              ? []
              : [
                  {
                    group: say("right.printer.groups"),
                    items: printerGroups.map((name) => ({ value: groupMark + name, label: name })),
                  },
                ]),
            {
              group: say("right.printer.one"),
              items: printers.map(({ name, title }) => ({ value: name, label: title ?? name })),
            },
          ]}
          clearable
          clearButtonProps={{ "aria-label": say("right.printer.all") }}
        />
      </PageHead>
      <RightsTable {...place} />
    </>
  );
}

/** No name of a printer begins with it. */
const groupMark = "/";

/** Groups and functions, at every printer, a group of them, or one. */
export function RightsTable(place: PrinterSelection) {
  const { printer, printerGroup } = place;
  const { say } = useWords();
  const { data, error, refetch } = useQuery({
    queryKey: ["rights"],
    queryFn: () => ask("GET /api/v1/rights"),
  });
  const { data: printers = [] } = useQuery(printersAsked);
  const { data: groups } = useQuery(unitsAsked("group"));
  const [filter, setFilter] = useState("");
  const { act, change, pressed } = useTicks(place);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  if (!data) return <Skeleton h={240} />;
  const rows = rowsOf(data.rights, groups?.units ?? []);
  const found = rows.filter(({ title }) => plain(title ?? "").includes(plain(filter)));
  const others = rows.find(({ group }) => group === everybody);
  const itsGroups = printers.find(({ name }) => name === printer)?.groups ?? [];
  const tickIn = ({ group, all, printers: each, printerGroups = {} }: Row, name: PrinterFunction): Tick => {
    const own = pressed(group, name);
    if (own !== undefined) return own ?? undefined;
    return (
      printer !== undefined ? each[printer] : printerGroup !== undefined ? printerGroups[printerGroup] : all
    )?.[name];
  };
  const belowIn = ({ all, printerGroups = {} }: Row, name: PrinterFunction): Tick =>
    anyOf(itsGroups.map((one) => printerGroups[one]?.[name])) ?? all[name];
  return (
    <>
      {rows.length > fewRows && (
        <TextInput
          type="search"
          mb="md"
          maw={420}
          aria-label={say("table.filter")}
          placeholder={say("table.filter")}
          value={filter}
          onChange={(event) => setFilter(event.currentTarget.value)}
        />
      )}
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
          <Table.Tbody>
            {found.slice(0, mostRows).map((row) => {
              const title = row.title ?? say("right.everybody");
              return (
                <Table.Tr key={row.group}>
                  <Table.Th scope="row">{title}</Table.Th>
                  {functions.map((name) => (
                    <Table.Td key={name} ta="center" p={0}>
                      <Cell
                        label={`${title} · ${say(`right.${name}`)}`}
                        tick={tickIn(row, name)}
                        below={
                          belowIn(row, name) ??
                          (row.follows && others
                            ? (tickIn(others, name) ?? belowIn(others, name))
                            : undefined)
                        }
                        change={(tick) => change(row.group, name, tick)}
                      />
                    </Table.Td>
                  ))}
                </Table.Tr>
              );
            })}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
      {found.length === 0 && <Text size="sm">{say("table.none")}</Text>}
      {found.length > mostRows && (
        <Text size="sm">{say("table.capped", { n: mostRows, total: found.length })}</Text>
      )}
      <Text size="sm" c="dimmed">
        {say("right.ifax.hint")}
      </Text>
      <ProblemNotice error={act.error} />
      <AddGroup
        isAdding={act.isPending}
        add={(group, done) => act.mutate({ group, name: "print", tick: true }, { onSuccess: done })}
      />
    </>
  );
}

/** Row for everybody who is in no other group of the matrix. */
const everybody = "*";
/** Number of rows from which on a search helps, and of those that are drawn: a university has hundreds of groups. */
const fewRows = 20;
const mostRows = 50;

interface Row extends GroupRights {
  /** Absent: the row of everybody else. */
  readonly title?: string;
  /** Nothing is ticked in it: its people are among everybody else. */
  readonly follows?: true;
}

/** Groups with ticks, everybody else, and below them the groups that have none. */
function rowsOf(rights: readonly GroupRights[], units: readonly UnitView[]): readonly Row[] {
  const titles = new Map(units.map((unit) => [plain(unit.name), unitTitle(unit)]));
  const ticked = rights.filter(({ group }) => group !== everybody);
  const known = new Set(ticked.map(({ group }) => plain(group)));
  const empty = { all: {}, printers: {} };
  return [
    ...ticked.map((row) => ({ ...row, title: titles.get(plain(row.group)) ?? row.group })),
    rights.find(({ group }) => group === everybody) ?? { group: everybody, ...empty },
    ...units
      .filter(({ name, closed }) => !closed && !known.has(plain(name)))
      .map((unit) => ({ group: unit.name, ...empty, title: unitTitle(unit), follows: true as const })),
  ];
}

/** One yes is enough. */
const anyOf = (ticks: readonly Tick[]): Tick =>
  ticks.includes(true) ? true : ticks.find((tick) => tick !== undefined);

function AddGroup({
  isAdding,
  add,
}: {
  readonly isAdding: boolean;
  readonly add: (group: string, done: () => void) => void;
}) {
  const { say } = useWords();
  const [group, setGroup] = useState("");
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        add(group.trim(), () => setGroup(""));
      }}
    >
      <Group align="flex-end" mt="md">
        <TextInput
          label={say("right.add.group")}
          value={group}
          onChange={(event) => setGroup(event.currentTarget.value)}
          maxLength={64}
        />
        <Button type="submit" variant="default" disabled={group.trim() === ""} loading={isAdding}>
          {say("right.add")}
        </Button>
      </Group>
    </form>
  );
}

interface CellProps {
  readonly label: string;
  readonly tick: Tick;
  /** Tick for more printers, which counts where this one has none. */
  readonly below: Tick;
  readonly change: (tick: boolean | null) => void;
}

/** One tick: a press makes yes of nothing, no of yes, and nothing of no. */
function Cell({ label, tick, below, change }: CellProps) {
  const { say } = useWords();
  const seen = tick ?? below;
  const Icon = seen === undefined ? IconMinus : seen ? IconCheck : IconX;
  const word = say(seen === undefined ? "right.unset" : seen ? "right.yes" : "right.no");
  return (
    <UnstyledButton
      w="100%"
      py="xs"
      ta="center"
      aria-label={`${label} : ${word}`}
      title={word}
      style={{ opacity: tick === undefined ? 0.45 : 1 }}
      onClick={() => change(tick === undefined ? true : tick ? false : null)}
    >
      <Icon
        size={20}
        aria-hidden
        color={seen === undefined ? undefined : `var(--mantine-color-${seen ? "teal" : "red"}-text)`}
        style={{ verticalAlign: "middle" }}
      />
    </UnstyledButton>
  );
}
