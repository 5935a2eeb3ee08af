// Fields that restrict a printer's use: opening hours, whether a card also needs a PIN, and clearance for
// confidential documents.
import { Chip, Group, Input, Stack } from "@mantine/core";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { SwitchField } from "../../shared/choices.tsx";
import { bindParts } from "../../shared/fields.ts";
import { TextField } from "../../shared/form.tsx";
import { dayMs } from "../../shared/time-units.ts";
import { useWords } from "../../shared/words.tsx";

/** Restrictions on the use of a printer. */
interface UsageRules {
  /** Opening hours. An empty list means always open. */
  readonly hours: NonNullable<PrinterView["hours"]>;
  readonly cleared: boolean;
  readonly pinNeeded: boolean;
}

/** Returns a printer's current restrictions as initial form values. A new printer has none. */
export const usageRulesOf = (printer: PrinterView | undefined): UsageRules => ({
  hours: printer?.hours ?? [],
  cleared: printer?.cleared ?? false,
  pinNeeded: printer?.pinNeeded ?? false,
});

/**
 * Returns only those of a printer's usage restrictions (opening hours, clearance, PIN) that were changed.
 * Unchanged ones are left out, because a cluster in the middle of an upgrade refuses any request that
 * contains one of these fields.
 */
export function findChangedUsageRules(
  printer: PrinterView | undefined,
  { hours, cleared, pinNeeded }: UsageRules,
) {
  const saved = usageRulesOf(printer);
  return {
    ...(JSON.stringify(hours) === JSON.stringify(saved.hours) ? {} : { hours }),
    ...(cleared === saved.cleared ? {} : { cleared }),
    ...(pinNeeded === saved.pinNeeded ? {} : { pinNeeded }),
  };
}

const weekdays = [1, 2, 3, 4, 5, 6, 7] as const;
/** An arbitrary Monday, used to get localised weekday names. */
const monday = Date.UTC(2026, 0, 5);

/**
 * Fields for a printer's usage restrictions: its first range of opening hours, whether users must enter a
 * PIN, and whether it is allowed to print confidential documents.
 */
export function HoursAndClearance({
  change,
  ...rules
}: UsageRules & { readonly change: (rules: UsageRules) => void }) {
  const { hours } = rules;
  const { say, language } = useWords();
  const [first] = hours;
  const days = first?.days ?? weekdays;
  const updateHours = (part: Partial<UsageRules["hours"][number]>): void => {
    const next = { from: "07:00", to: "19:00", ...first, ...part };
    change({ ...rules, hours: next.from === "" || next.to === "" ? [] : [next, ...hours.slice(1)] });
  };
  const formatWeekday = (day: number): string =>
    new Date(monday + (day - 1) * dayMs).toLocaleDateString(language, { weekday: "short", timeZone: "UTC" });
  const renderTime = (label: string, field: "from" | "to") => (
    <TextField
      type="time"
      label={label}
      value={first?.[field] ?? ""}
      change={(text) => updateHours({ [field]: text })}
    />
  );
  const bind = bindParts(rules, change);
  return (
    <Stack gap="xs">
      <Group align="flex-end">
        {renderTime(say("printer.open.from"), "from")}
        {renderTime(say("printer.open.to"), "to")}
      </Group>
      {first && (
        <Input.Wrapper label={say("printer.open.days")}>
          <Chip.Group
            multiple
            value={days.map(String)}
            onChange={(chosen) =>
              chosen.length > 0 &&
              updateHours({ days: weekdays.filter((day) => chosen.includes(String(day))) })
            }
          >
            <Group gap={6}>
              {weekdays.map((day) => (
                <Chip key={day} value={String(day)} size="sm">
                  {formatWeekday(day)}
                </Chip>
              ))}
            </Group>
          </Chip.Group>
        </Input.Wrapper>
      )}
      <SwitchField
        label={say("printer.pin-needed")}
        description={say("printer.pin-needed.hint")}
        {...bind("pinNeeded")}
      />
      <SwitchField
        label={say("printer.cleared")}
        description={say("printer.cleared.hint")}
        {...bind("cleared")}
      />
    </Stack>
  );
}
