// Shared parts of an import preview: the editable column mapping, and what is left out of the list.
import { Alert, SimpleGrid, Stack, Text } from "@mantine/core";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";

interface ColumnsProps<Field extends string> {
  readonly columns: readonly { readonly head: string; readonly field?: Field; readonly example: string }[];
  readonly fields: readonly Field[];
  readonly labelOf: (field: Field) => string;
  readonly choose: (fields: readonly (Field | undefined)[]) => void;
}

export function ListColumns<Field extends string>({ columns, fields, labelOf, choose }: ColumnsProps<Field>) {
  const { say } = useWords();
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }}>
      {columns.map(({ head, field, example }, i) => (
        <SelectField
          // biome-ignore lint/suspicious/noArrayIndexKey: a column is its place
          key={i}
          label={head === "" ? say("import.column", { n: i + 1 }) : head}
          description={example}
          value={field ?? ""}
          change={(value) =>
            choose(
              columns.map((column, at) => (at === i ? fields.find((each) => each === value) : column.field)),
            )
          }
          data={[
            { value: "", label: say("import.column.none") },
            ...fields.map((each) => ({ value: each, label: labelOf(each) })),
          ]}
        />
      ))}
    </SimpleGrid>
  );
}

/** Names the sheets, columns and rows of a file that are not used. */
export function UnusedInput({ unused = [] }: { readonly unused: readonly string[] | undefined }) {
  if (unused.length === 0) return null;
  return (
    <Text
      size="sm"
      mah={120}
      tabIndex={0}
      style={{ whiteSpace: "pre-line", overflowWrap: "anywhere", overflowY: "auto" }}
    >
      {unused.join("\n")}
    </Text>
  );
}

export function ApprovalNotice({ needsApproval }: { readonly needsApproval?: true }) {
  const { say } = useWords();
  return needsApproval && <Text>{say("import.needs-approval")}</Text>;
}

interface RefusedProps {
  readonly rows: readonly { readonly row: number; readonly why: string }[];
  /** Total number of rejected rows, if `rows` holds only the first few. */
  readonly count?: number;
}

export function RefusedRows({ rows, count = rows.length }: RefusedProps) {
  const { say } = useWords();
  if (count === 0) return null;
  const named = rows.map(({ row, why }) => ({ row: row === 0 ? "" : say("import.row", { row }), why }));
  return <RowProblems title={say("import.refused", { n: count })} rows={named} />;
}

export function RowProblems({
  title,
  rows,
}: {
  readonly title: string;
  readonly rows: readonly Record<"row" | "why", string>[];
}) {
  return (
    <Alert color="yellow" title={title}>
      <Stack gap={4} mah={240} style={{ overflowWrap: "anywhere", overflowY: "auto" }} tabIndex={0}>
        {rows.map(({ row, why }) => (
          <Text key={`${row} ${why}`} size="sm">
            {row && <b>{row} · </b>}
            {why}
          </Text>
        ))}
      </Stack>
    </Alert>
  );
}
