// A report's options other than its period: grouping, user, threshold and filters. All are kept in the URL.
import { Group, NumberInput, Pill } from "@mantine/core";
import type { ReportKey, ReportName } from "../../../daemon/features/reports/routes/reports.ts";
import { SelectField } from "../../shared/select-field.tsx";
import { useWords } from "../../shared/words.tsx";
import { PersonSelect } from "../parts/person-select.tsx";
import { ReportFilterSelect } from "./filter-select.tsx";
import classes from "./report.module.css";
import { isAboutDevices } from "./report-address.ts";

const subjects: readonly Exclude<ReportKey, "source">[] = [
  "department",
  "user",
  "printer",
  "activity",
  "group",
  "format",
];
const filters = ["department", "printer", "activity", "group", "box", "cause"] as const;

const causes = ["jam", "paper", "stopped", "supply", "offline"] as const;

/** Reports whose grouping the user can choose. */
const regroupable: ReadonlySet<ReportName> = new Set<ReportName>(["comparison", "savings", "environment"]);
const defaultThreshold = 100;

interface Props {
  readonly name: ReportName;
  readonly query: Readonly<Record<string, string>>;
  readonly put: (change: Readonly<Record<string, string | undefined>>) => void;
}

export function ReportOptions({ name, query, put }: Props) {
  const { say, printerName, optionsOf } = useWords();
  const formatFilterValue = (filter: (typeof filters)[number], value: string): string => {
    if (filter === "printer") return printerName(value);
    const cause = filter === "cause" && causes.find((each) => each === value);
    return cause ? say(`report.column.alert-${cause}`) : value;
  };
  const activeFilters = filters.filter((filter) => query[filter] !== undefined);
  const hasPerson = name === "statement" || name === "transactions" || query["user"] !== undefined;
  const canFilter =
    !hasPerson && !["costs", "takings", "rarely-used"].includes(name) && !isAboutDevices(name);
  if (!canFilter && name !== "rarely-used" && !hasPerson && activeFilters.length === 0) return null;
  return (
    <Group align="flex-end" mb="md" className={classes.screen ?? ""}>
      {regroupable.has(name) && (
        <SelectField
          label={say("report.by")}
          value={query["by"] ?? "department"}
          change={(by) => put({ by })}
          data={optionsOf("report.column", subjects)}
        />
      )}
      {name === "rarely-used" && (
        <NumberInput
          label={say("report.below")}
          min={1}
          value={Number(query["below"] ?? defaultThreshold)}
          onChange={(below) => put({ below: Number(below) >= 1 ? String(below) : undefined })}
        />
      )}
      {canFilter && <ReportFilterSelect put={put} />}
      {hasPerson && (
        <PersonSelect label={say("report.person")} chosen={query["user"]} choose={(user) => put({ user })} />
      )}
      {activeFilters.map((filter) => (
        <Pill
          key={filter}
          size="md"
          withRemoveButton
          removeButtonProps={{ "aria-label": say("admin.clear"), "aria-hidden": false, tabIndex: 0 }}
          onRemove={() => put({ [filter]: undefined })}
        >
          {say("report.only", { name: formatFilterValue(filter, query[filter] ?? "") })}
        </Pill>
      ))}
    </Group>
  );
}
