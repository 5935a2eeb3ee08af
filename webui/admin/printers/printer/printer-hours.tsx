// Fields that restrict a printer's use: opening hours, whether a card also needs a PIN, and clearance for
// confidential documents.
import { Group, Stack } from "@mantine/core";
import { WeekdaysField } from "#admin/parts/inputs/weekdays-field.tsx";
import type { PrinterSwitch, PrinterView } from "#features/printers/routes/printers.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { bindParts } from "#shared/forms/fields.ts";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";

/** A button at the head of the page sets `outOfService`. */
type Switch = Exclude<PrinterSwitch, "outOfService">;

/** The build finds a hint's text only where `labelled` is called with its key written out. */
const switchLabels: Record<Switch, (words: Words) => ReturnType<Words["labelled"]>> = {
  pinNeeded: ({ labelled }) => labelled("printer.pin-needed"),
  cleared: ({ labelled }) => labelled("printer.cleared"),
};
const switches = Object.keys(switchLabels) as Switch[];

/** Restrictions on the use of a printer. An empty list of opening hours means always open. */
type UsageRules = Readonly<Record<Switch, boolean>> & { readonly hours: NonNullable<PrinterView["hours"]> };

/** Returns a printer's current restrictions as initial form values. A new printer has none. */
export const usageRulesOf = (printer: PrinterView | undefined): UsageRules => ({
  hours: printer?.hours ?? [],
  ...(Object.fromEntries(switches.map((name) => [name, printer?.[name] ?? false])) as Record<
    Switch,
    boolean
  >),
});

/** Returns only the restrictions that were changed. */
export function findChangedUsageRules(
  printer: PrinterView | undefined,
  rules: UsageRules,
): Partial<UsageRules> {
  const saved = usageRulesOf(printer);
  const changed = (["hours", ...switches] as const).filter(
    (name) => JSON.stringify(rules[name]) !== JSON.stringify(saved[name]),
  );
  return Object.fromEntries(changed.map((name) => [name, rules[name]]));
}

export const describeUsage = (words: Words, printer: PrinterView): string =>
  [
    printer.hours?.map(({ from, to }) => `${from}–${to}`).join(", ") || words.say("printer.usage.always"),
    ...switches.filter((name) => printer[name]).map((name) => switchLabels[name](words).label),
  ].join(" · ");

/**
 * Fields for a printer's usage restrictions: its first range of opening hours, whether users must enter a
 * PIN, and whether it is allowed to print confidential documents.
 */
export function HoursAndClearance({
  change,
  ...rules
}: UsageRules & { readonly change: (rules: UsageRules) => void }) {
  const words = useWords();
  const bind = bindParts(rules, change);
  return (
    <Stack gap="xs">
      <HoursFields {...bind("hours")} />
      {switches.map((name) => (
        <SwitchField key={name} {...switchLabels[name](words)} {...bind(name)} />
      ))}
    </Stack>
  );
}

/** Fields for the first range of opening hours. */
export function HoursFields({ value: hours, change }: Bound<UsageRules["hours"]>) {
  const { say } = useWords();
  const [first] = hours;
  const updateHours = (part: Partial<UsageRules["hours"][number]>): void => {
    const next = { from: "07:00", to: "19:00", ...first, ...part };
    change(next.from === "" || next.to === "" ? [] : [next, ...hours.slice(1)]);
  };
  const renderTime = (label: string, field: "from" | "to") => (
    <TextField
      type="time"
      label={label}
      value={first?.[field] ?? ""}
      change={(text) => updateHours({ [field]: text })}
    />
  );
  return (
    <>
      <Group align="flex-end">
        {renderTime(say("printer.open.from"), "from")}
        {renderTime(say("printer.open.to"), "to")}
      </Group>
      {first && <WeekdaysField value={first.days} change={(days) => updateHours({ days })} />}
    </>
  );
}
