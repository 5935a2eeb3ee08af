// Fields for the use of a printer: its hours, what a card needs there, and confidential documents.
import { Chip, Group, Input, Stack, Switch, TextInput } from "@mantine/core";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { useWords } from "../../shared/words.tsx";
import { dayMs } from "../../shared/time-units.ts";

/** Rules for the use of a printer. */
interface PrinterUse {
  /** Empty: at any hour. */
  readonly hours: NonNullable<PrinterView["hours"]>;
  readonly cleared: boolean;
  readonly pinNeeded: boolean;
}

/** Returns a printer's hours and restrictions as its form begins with them; none for a new printer. */
export const currentUse = (printer: PrinterView | undefined): PrinterUse => ({
  hours: printer?.hours ?? [],
  cleared: printer?.cleared ?? false,
  pinNeeded: printer?.pinNeeded ?? false,
});

/** Fields that were changed: a cluster whose boxes are being upgraded takes no others of these. */
export function changedUse(printer: PrinterView | undefined, { hours, cleared, pinNeeded }: PrinterUse) {
  const before = currentUse(printer);
  return {
    ...(JSON.stringify(hours) === JSON.stringify(before.hours) ? {} : { hours }),
    ...(cleared === before.cleared ? {} : { cleared }),
    ...(pinNeeded === before.pinNeeded ? {} : { pinNeeded }),
  };
}

const week = [1, 2, 3, 4, 5, 6, 7] as const;
/** Some Monday. */
const monday = Date.UTC(2026, 0, 5);

/** Fields for a printer's first span of hours, its need of a PIN, and its clearance for confidential documents. */
export function HoursAndClearance({
  change,
  ...use
}: PrinterUse & { readonly change: (use: PrinterUse) => void }) {
  const { hours, cleared, pinNeeded } = use;
  const { say, language } = useWords();
  const [first] = hours;
  const days = first?.days ?? week;
  const put = (part: Partial<PrinterUse["hours"][number]>): void => {
    const next = { from: "07:00", to: "19:00", ...first, ...part };
    change({ ...use, hours: next.from === "" || next.to === "" ? [] : [next, ...hours.slice(1)] });
  };
  const dayName = (day: number): string =>
    new Date(monday + (day - 1) * dayMs).toLocaleDateString(language, { weekday: "short", timeZone: "UTC" });
  const time = (label: string, field: "from" | "to") => (
    <TextInput
      type="time"
      label={label}
      value={first?.[field] ?? ""}
      onChange={(event) => put({ [field]: event.currentTarget.value })}
    />
  );
  return (
    <Stack gap="xs">
      <Group align="flex-end">
        {time(say("printer.open.from"), "from")}
        {time(say("printer.open.to"), "to")}
      </Group>
      {first && (
        <Input.Wrapper label={say("printer.open.days")}>
          <Chip.Group
            multiple
            value={days.map(String)}
            onChange={(chosen) =>
              chosen.length > 0 && put({ days: week.filter((day) => chosen.includes(String(day))) })
            }
          >
            <Group gap={6}>
              {week.map((day) => (
                <Chip key={day} value={String(day)} size="sm">
                  {dayName(day)}
                </Chip>
              ))}
            </Group>
          </Chip.Group>
        </Input.Wrapper>
      )}
      <Switch
        label={say("printer.pin-needed")}
        description={say("printer.pin-needed.hint")}
        checked={pinNeeded}
        onChange={(event) => change({ ...use, pinNeeded: event.currentTarget.checked })}
      />
      <Switch
        label={say("printer.cleared")}
        description={say("printer.cleared.hint")}
        checked={cleared}
        onChange={(event) => change({ ...use, cleared: event.currentTarget.checked })}
      />
    </Stack>
  );
}
