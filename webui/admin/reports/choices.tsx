// A report's choices other than its period: its filters, and what its rows stand for. All are kept in the URL.
import { Anchor, Button, Menu, NumberInput, Pill, Popover, Stack } from "@mantine/core";
import { IconChevronDown, IconFilter2 } from "@tabler/icons-react";
import type { ReportName, ReportView } from "#features/reports/routes/reports.ts";
import { canRegroup } from "#features/reports/words/report-shapes.ts";
import { useAddressParams } from "#shared/address.ts";
import { useWords } from "#shared/languages/words.tsx";
import { alertCauses } from "#words/choices.ts";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { useUnitNames } from "../parts/unit-names.ts";
import { ReportFilterSelect } from "./filter-select.tsx";
import { answers } from "./report-address.ts";

const subjects = ["department", "user", "printer", "activity", "group", "format"] as const;
const filters = ["site", "department", "printer", "activity", "group", "box", "cause"] as const;
const defaultThreshold = 100;

/** The heading of the first column. Where a report can be regrouped, it chooses the rows. */
export function RowChooser({ name, report }: { readonly name: ReportName; readonly report: ReportView }) {
  const { say } = useWords();
  const { put } = useAddressParams();
  const head = report.columns[0]?.head;
  if (!canRegroup(name)) return head;
  return (
    <Menu position="bottom-start" shadow="md">
      <Menu.Target>
        <Anchor component="button" type="button" inherit py={4}>
          {head} <IconChevronDown size={12} aria-hidden />
        </Anchor>
      </Menu.Target>
      <Menu.Dropdown>
        {subjects.map((by) => (
          <Menu.Item key={by} onClick={() => put({ by })}>
            {say(`report.column.${by}`)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}

interface FilterProps {
  readonly name: ReportName;
  readonly query: Readonly<Record<string, string>>;
}

/** The button names the filters that are in use. */
export function FilterButton({ name, query }: FilterProps) {
  const { say, printerName } = useWords();
  const { put } = useAddressParams();
  const sites = useUnitNames("site");
  const describe = (filter: (typeof filters)[number], value: string): string => {
    if (filter === "printer") return printerName(value);
    if (filter === "site") return sites.titleOf(value);
    const cause = filter === "cause" && alertCauses.find((each) => each === value);
    return cause ? say(`report.column.alert-${cause}`) : value;
  };
  const active = filters.flatMap((filter) => {
    const value = query[filter];
    return value === undefined ? [] : [{ filter, label: describe(filter, value) }];
  });
  const { user, below } = query;
  const hasPerson = name === "statement" || name === "transactions" || user !== undefined;
  const hasThreshold = name === "rarely-used";
  const hasUnits = !hasThreshold && !answers(name, "money") && !answers(name, "devices");
  const hasSites = name !== "statement" && sites.choices.length > 1;
  if (!hasUnits && !hasSites && !hasThreshold && !hasPerson && active.length === 0) return null;
  const inUse = [...active.map(({ label }) => label), user, below && `${say("report.below")} ${below}`];
  return (
    <Popover trapFocus returnFocus position="bottom-start" shadow="md" width={280}>
      <Popover.Target>
        <Button variant="default" maw={240} leftSection={<IconFilter2 aria-hidden />}>
          {inUse.filter(Boolean).join(", ") || say("report.filter")}
        </Button>
      </Popover.Target>
      <Popover.Dropdown>
        <Stack gap="xs">
          {active.map(({ filter, label }) => (
            <Pill
              key={filter}
              size="md"
              withRemoveButton
              removeButtonProps={{ "aria-label": say("admin.clear"), "aria-hidden": false, tabIndex: 0 }}
              onRemove={() => put({ [filter]: undefined })}
            >
              {say("report.only", { name: label })}
            </Pill>
          ))}
          {(hasUnits || hasSites) && <ReportFilterSelect put={put} hasSites={hasSites} hasUnits={hasUnits} />}
          {hasPerson && (
            <PersonSelect
              label={say("report.person")}
              chosen={user}
              choose={(login) => put({ user: login })}
            />
          )}
          {hasThreshold && (
            <NumberInput
              label={say("report.below")}
              min={1}
              allowDecimal={false}
              value={Number(below ?? defaultThreshold)}
              onChange={(typed) => put({ below: Number(typed) >= 1 ? String(typed) : undefined })}
            />
          )}
        </Stack>
      </Popover.Dropdown>
    </Popover>
  );
}
