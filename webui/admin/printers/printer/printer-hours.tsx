// Fields that restrict a printer's use: opening hours, whether a card also needs a PIN, and clearance for
// confidential documents.
import { Group, Stack } from "@mantine/core";
import { WeekdaysField } from "#admin/parts/inputs/weekdays-field.tsx";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { bindParts } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";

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

/**
 * Fields for a printer's usage restrictions: its first range of opening hours, whether users must enter a
 * PIN, and whether it is allowed to print confidential documents.
 */
export function HoursAndClearance({
  change,
  ...rules
}: UsageRules & { readonly change: (rules: UsageRules) => void }) {
  const { hours } = rules;
  const { say, labelled } = useWords();
  const [first] = hours;
  const updateHours = (part: Partial<UsageRules["hours"][number]>): void => {
    const next = { from: "07:00", to: "19:00", ...first, ...part };
    change({ ...rules, hours: next.from === "" || next.to === "" ? [] : [next, ...hours.slice(1)] });
  };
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
      {first && <WeekdaysField value={first.days} change={(days) => updateHours({ days })} />}
      <SwitchField {...labelled("printer.pin-needed")} {...bind("pinNeeded")} />
      <SwitchField {...labelled("printer.cleared")} {...bind("cleared")} />
    </Stack>
  );
}
