// Chooses a period: a month, a term, a year, or any two dates.
import { Button, Divider, Popover } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { IconCalendar, IconChevronDown } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import {
  formatPeriod,
  listPeriodPresets,
  type Period,
  type Preset,
  schoolCalendar,
  termKindOf,
} from "#words/periods.ts";
import { establishmentQuery } from "./establishment-query.ts";
import { useFields } from "./forms/fields.ts";
import { Form, SubmitButton, TextField } from "./forms/form.tsx";
import { useWords, useZone } from "./languages/words.tsx";

/** The chosen days, with the name of their preset if they have one. */
type PeriodChoice = Pick<Period, "from" | "to"> & { readonly period: string | undefined };

/** Keeps a chosen period for a page that has none in its address. `days` is empty until one is chosen. */
export function usePeriodChoice() {
  const [choice, put] = useState<PeriodChoice>();
  const days: Partial<Period> = choice ? { from: choice.from, to: choice.to } : {};
  return { days, picker: { preferred: choice?.period, put } };
}

/**
 * Returns the preset periods that have begun in the site's time zone, and the name of the one that equals
 * `period`.
 */
export function usePeriodPresets(period: Period | undefined, preferred: string | undefined) {
  const zone = useZone();
  const today = new Intl.DateTimeFormat("en-CA", zone === undefined ? {} : { timeZone: zone }).format();
  const presets = listPeriodPresets(today, useQuery(establishmentQuery).data);
  // Running periods can cover the same days, as January and the second term do. The year wins, then the shortest.
  const matches = presets.filter(({ from, to }) => from === period?.from && to === period.to);
  const usual = matches.find(({ name }) => name === "school-year") ?? matches[0];
  return { presets, chosen: (matches.find(({ name }) => name === preferred) ?? usual)?.name };
}

interface PeriodPickerProps {
  readonly period: Period;
  /** The name of the period that was chosen last. */
  readonly preferred: string | undefined;
  readonly put: (choice: PeriodChoice) => void;
}

export function PeriodPicker({ period, preferred, put }: PeriodPickerProps) {
  const { say, language } = useWords();
  const { presets, chosen } = usePeriodPresets(period, preferred);
  const [isOpen, { toggle, close }] = useDisclosure();
  const kind = termKindOf(useQuery(establishmentQuery).data ?? schoolCalendar);
  const labelOf = (preset: Preset): string => {
    if (!("term" in preset)) return say(`costs.period.${preset.name}`);
    const { term } = preset;
    if (kind === "term" && (term === 1 || term === 2 || term === 3)) return say(`costs.period.term-${term}`);
    return say(`costs.period.${kind === "term" ? "period" : kind}`, { number: term });
  };
  const choose = ({ from, to }: Period, name?: string): void => {
    put({ from, to, period: name });
    close();
  };
  const current = presets.find(({ name }) => name === chosen);
  return (
    <Popover opened={isOpen} onDismiss={close} trapFocus returnFocus position="bottom-start" shadow="md">
      <Popover.Target>
        <Button
          variant="default"
          onClick={toggle}
          leftSection={<IconCalendar aria-hidden />}
          rightSection={<IconChevronDown size={16} aria-hidden />}
        >
          {current ? labelOf(current) : formatPeriod(language, period)}
        </Button>
      </Popover.Target>
      <Popover.Dropdown>
        {presets.map((preset) => (
          <Button
            key={preset.name}
            variant={preset === current ? "light" : "subtle"}
            aria-pressed={preset === current}
            fullWidth
            justify="flex-start"
            onClick={() => choose(preset, preset.name)}
          >
            {labelOf(preset)}
          </Button>
        ))}
        <Divider my="xs" />
        <DatesForm period={period} choose={(days) => choose(days)} />
      </Popover.Dropdown>
    </Popover>
  );
}

function DatesForm({ period, choose }: { readonly period: Period; readonly choose: (days: Period) => void }) {
  const { say } = useWords();
  const form = useFields(
    { from: period.from, to: period.to },
    { validate: { to: (to, { from }) => (to < from ? say("costs.period.reversed") : null) } },
  );
  return (
    <Form onSubmit={form.onSubmit(choose)} gap="xs">
      {(["from", "to"] as const).map((end) => (
        <TextField
          key={end}
          type="date"
          label={say(end === "from" ? "report.from" : "report.to")}
          required
          withAsterisk={false}
          min="1971-01-01"
          max="2999-12-31"
          {...form.bind(end)}
        />
      ))}
      <SubmitButton variant="default">{say("costs.period.show")}</SubmitButton>
    </Form>
  );
}
