// Choices of a report beside its period: the subject of its lines, a person, a limit, and what it is narrowed to. All are in the address.
import { Group, NumberInput, Pill, Select } from "@mantine/core";
import type { ReportKey, ReportName, ReportView } from "../../../daemon/features/reports/routes/reports.ts";
import { useWords } from "../../shared/words.tsx";
import { PersonSelect } from "../parts/person-select.tsx";
import { Narrow } from "./narrow.tsx";
import { isAboutDevices } from "./report-address.ts";
import classes from "./report.module.css";

const subjects: readonly Exclude<ReportKey, "source">[] = [
  "department",
  "user",
  "printer",
  "activity",
  "group",
  "format",
];
const filters = ["department", "printer", "activity", "group", "box", "cause"] as const;

type Cause = NonNullable<ReportView["columns"][number]["cause"]>;
const causes: readonly Cause[] = ["jam", "paper", "stopped", "supply", "offline"];

/** Reports whose lines may be about anything. */
const free: ReadonlySet<ReportName> = new Set<ReportName>(["comparison", "savings", "environment"]);
const usualLimit = 100;

interface Props {
  readonly name: ReportName;
  readonly query: Readonly<Record<string, string>>;
  readonly put: (change: Readonly<Record<string, string | undefined>>) => void;
}

export function Choices({ name, query, put }: Props) {
  const { say, printerName } = useWords();
  const nameOf = (filter: (typeof filters)[number], value: string): string => {
    if (filter === "printer") return printerName(value);
    return causes.some((cause) => cause === value) && filter === "cause"
      ? say(`report.column.alert-${value as Cause}`)
      : value;
  };
  const narrowed = filters.filter((filter) => query[filter] !== undefined);
  const hasPerson = name === "statement" || name === "transactions" || query["user"] !== undefined;
  const canNarrow = !hasPerson && name !== "rarely-used" && !isAboutDevices(name);
  if (!canNarrow && name !== "rarely-used" && !hasPerson && narrowed.length === 0) return null;
  return (
    <Group align="flex-end" mb="md" className={classes.screen ?? ""}>
      {free.has(name) && (
        <Select
          label={say("report.by")}
          allowDeselect={false}
          value={query["by"] ?? "department"}
          onChange={(by) => put({ by: by ?? undefined })}
          data={subjects.map((value) => ({ value, label: say(`report.column.${value}`) }))}
        />
      )}
      {name === "rarely-used" && (
        <NumberInput
          label={say("report.below")}
          min={1}
          value={Number(query["below"] ?? usualLimit)}
          onChange={(below) => put({ below: Number(below) >= 1 ? String(below) : undefined })}
        />
      )}
      {canNarrow && <Narrow put={put} />}
      {hasPerson && (
        <PersonSelect label={say("report.person")} chosen={query["user"]} choose={(user) => put({ user })} />
      )}
      {narrowed.map((filter) => (
        <Pill
          key={filter}
          size="md"
          withRemoveButton
          removeButtonProps={{ "aria-label": say("admin.clear"), "aria-hidden": false, tabIndex: 0 }}
          onRemove={() => put({ [filter]: undefined })}
        >
          {say("report.only", { name: nameOf(filter, query[filter] ?? "") })}
        </Pill>
      ))}
    </Group>
  );
}
