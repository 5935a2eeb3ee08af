// Shows how a list of people is read, and lets the operator choose its sheet, its columns and the form of its logins.
import { Alert, Anchor, Button, Group, Paper, SimpleGrid, Table, Text } from "@mantine/core";
import { IconCircleCheck } from "@tabler/icons-react";
import { useState } from "react";
import type { ImportFieldName, ImportPreview } from "#features/lists/routes/imports.ts";
import { downloadCsv } from "#shared/download.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { formatDay } from "#words/format.ts";
import { freeTextFields, switchFields } from "#words/person-fields.ts";
import { UnusedInput } from "../parts/lists/list-preview.tsx";

const fields = [
  "lastName",
  "firstName",
  "name",
  "department",
  "birthDate",
  "id",
  "login",
  "email",
  "address",
  "groups",
  "lastDay",
  "active",
  "off",
  "suspended",
  "card",
  "code",
  "pin",
  "limited",
  "credit",
  "site",
  "activities",
  ...freeTextFields,
  "logins",
  ...switchFields,
  "release",
] as const;

/** The operator's choices, as the fields of the request's query. What is absent is left to the box. */
export type ReadingQuery = Readonly<
  Partial<
    Record<
      | "columns"
      | "headerRow"
      | "sheet"
      | "dates"
      | "logins"
      | "same"
      | "keep"
      | "replaceCards"
      | "creditAs"
      | "creditUntil"
      | "name",
      string
    >
  >
>;

export interface ReadingProps {
  readonly preview: ImportPreview;
  readonly query: ReadingQuery;
  readonly change: (query: ReadingQuery) => void;
}

/** The file types that the file picker offers. SIECLE delivers XML in a ZIP archive. */
export const peopleFileTypes = ".csv,.txt,.tsv,.xlsx,.ods,.xml,.zip,text/csv";

/** With more columns than this, their choices are shown on request. */
const maxOpenColumns = 8;
const maxOfferedHeaderRow = 20;

export function ModelListLink() {
  const { say } = useWords();
  return (
    <Group>
      <Anchor
        component="button"
        type="button"
        onClick={() => downloadCsv(say("import.model.name"), `\ufeff${say("import.model.text")}\r\n`)}
      >
        {say("import.model")}
      </Anchor>
    </Group>
  );
}

export function ListReading(props: ReadingProps) {
  const { say } = useWords();
  const { layout, needsColumns, columns, unused, recalled } = props.preview;
  const isAsBefore = recalled?.unknown.length === 0;
  const hasUnknown = columns.some(({ field }) => !field);
  // The columns of a known product need no review, and would push the people off the screen.
  const [isOpen, setOpen] = useState(
    recalled ? !isAsBefore : !layout && (hasUnknown || columns.length <= maxOpenColumns),
  );
  // The operator has left such a column unread before.
  const unreadEnds = isAsBefore ? undefined : props.preview.unreadEnds;
  const showsAll = isOpen || needsColumns || unreadEnds !== undefined || props.query.columns !== undefined;
  if (recalled && !showsAll)
    return (
      <>
        <SameColumns at={recalled.at} show={() => setOpen(true)} />
        <UnusedInput unused={unused} />
        <ListOptions {...props} showsAll={false} />
      </>
    );
  return (
    <>
      {layout && <Text>{say("import.layout", { product: say(`import.layout.${layout}`) })}</Text>}
      {needsColumns && <Alert color="yellow">{say("import.needs-columns")}</Alert>}
      {recalled && !isAsBefore && (
        <Alert color="yellow">
          {say("import.recalled.unknown", { columns: recalled.unknown.join(", ") })}
        </Alert>
      )}
      {unreadEnds && (
        <Alert color="yellow">{say("import.unread-ends", { columns: unreadEnds.join(", ") })}</Alert>
      )}
      {showsAll ? (
        <ColumnChoices {...props} />
      ) : (
        <div>
          <Text size="sm">
            {columns
              .flatMap(({ head, field }) => (field ? `${head} → ${say(`import.field.${field}`)}` : []))
              .join(" · ")}
          </Text>
          <Button variant="default" size="xs" mt="xs" onClick={() => setOpen(true)}>
            {say("import.columns.change")}
          </Button>
        </div>
      )}
      <UnusedInput unused={unused} />
      <ListOptions {...props} showsAll={showsAll} />
    </>
  );
}

/** The first rows of the list, with the choice of a field above each column. */
function ColumnChoices({ preview: { columns, sample = [], loginsFrom }, query, change }: ReadingProps) {
  const { say, optionsOf } = useWords();
  const chosen = query.columns?.split(",") ?? columns.map(({ field = "" }) => field);
  const choose = (column: number, field: string | null): void =>
    change({
      ...query,
      columns: columns.map((_, at) => (at === column ? field : chosen[at]) ?? "").join(","),
    });
  const places = columns.map((_, place) => place);
  return (
    <div>
      <Group gap="sm" align="baseline" mb={8}>
        <Text fz={16} fw={600}>
          {say("import.columns")}
        </Text>
        <Hint>
          {say("import.columns.known", { known: chosen.filter(Boolean).length, all: columns.length })}
        </Hint>
      </Group>
      <Paper
        withBorder
        component="section"
        aria-label={say("import.columns")}
        tabIndex={0}
        style={{ overflowX: "auto" }}
      >
        <Table fz={13} verticalSpacing={4} style={{ whiteSpace: "nowrap" }}>
          <Table.Thead>
            <Table.Tr>
              {places.map((place) => (
                <Table.Th key={place} miw={130}>
                  <SelectField
                    size="xs"
                    styles={{ input: { fieldSizing: "content", minWidth: "100%" } }}
                    label={columns[place]?.head || say("import.column", { n: place + 1 })}
                    labelProps={{ fz: 13 }}
                    value={chosen[place] ?? ""}
                    change={(field) => choose(place, field)}
                    data={[
                      { value: "", label: say("import.column.none") },
                      ...optionsOf("import.field", fields),
                    ]}
                    comboboxProps={{ width: 260 }}
                  />
                </Table.Th>
              ))}
              {loginsFrom && <Table.Th>{say("import.login-made")}</Table.Th>}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {sample.map(({ row, cells, login }) => (
              <Table.Tr key={row}>
                {places.map((place) => (
                  <Table.Td key={place}>{cells[place]}</Table.Td>
                ))}
                {loginsFrom && <Table.Td fw={500}>{login}</Table.Td>}
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Paper>
      {chosen.includes("pin") && <Hint>{say("import.pin.hint")}</Hint>}
    </div>
  );
}

function ListOptions({ preview, query, change, showsAll }: ReadingProps & { readonly showsAll: boolean }) {
  const { say, optionsOf } = useWords();
  const { sheets, sheet, headerRow = 0, loginsFrom, columns, refusedInAll } = preview;
  const has = (...wanted: readonly ImportFieldName[]): boolean =>
    columns.some(({ field }) => field && wanted.includes(field));
  const { logins: _logins, ...withoutLogins } = query;
  const rows = Array.from({ length: Math.max(headerRow, maxOfferedHeaderRow) }, (_, i) => String(i + 1));
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }} style={{ alignItems: "end" }}>
      {sheets && (
        <SelectField
          label={say("import.sheet")}
          value={query.sheet ?? String(sheet)}
          data={sheets.map((label, i) => ({ value: String(i + 1), label }))}
          // The other choices were made for the rows and columns of the former sheet.
          change={(value) => change({ sheet: value })}
        />
      )}
      {showsAll && (
        <SelectField
          label={say("import.header-row")}
          value={query.headerRow ?? String(headerRow)}
          data={[{ value: "0", label: say("import.header-row.none") }, ...rows]}
          change={(value) => change({ ...query, headerRow: value })}
        />
      )}
      {(loginsFrom || (has("login") && refusedInAll > 0)) && (
        <SelectField
          label={say("import.logins")}
          value={query.logins ?? loginsFrom ?? "none"}
          data={[...(has("login") ? (["none"] as const) : []), "name" as const, "email" as const].map(
            (value) => ({
              value,
              label: say(`import.logins.${value}`),
            }),
          )}
          change={(value) => change(value && value !== "none" ? { ...query, logins: value } : withoutLogins)}
        />
      )}
      {has("birthDate", "lastDay") && (showsAll || refusedInAll > 0) && (
        <SelectField
          label={say("import.voucher.dates")}
          placeholder={say("import.voucher.dates.list")}
          value={query.dates}
          data={optionsOf("import.voucher.dates", ["day-first", "month-first"])}
          change={(value) => change({ ...query, dates: value })}
        />
      )}
    </SimpleGrid>
  );
}

/** Stands for the columns of a list that is read like an earlier one. */
export function SameColumns({ at, show }: { readonly at: number; readonly show: () => void }) {
  const { say, language } = useWords();
  const zone = useZone();
  return (
    <Group justify="space-between">
      <Group gap="xs">
        <IconCircleCheck size={18} color="var(--mantine-color-teal-filled)" aria-hidden />
        <Text>{say("import.recalled", { day: formatDay(language, at, zone) })}</Text>
      </Group>
      <Anchor component="button" type="button" fw={500} onClick={show}>
        {say("import.columns.change")}
      </Anchor>
    </Group>
  );
}
