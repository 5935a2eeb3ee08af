// The forms that change the place's year and terms, its public holidays and its closures.
import { Alert, Fieldset, Group, Text } from "@mantine/core";
import type { EstablishmentChange, EstablishmentView } from "#features/settings/routes/establishment.ts";
import { callApi } from "#shared/api.ts";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import { ComingDateField } from "#shared/forms/coming-date-field.tsx";
import { bindParts } from "#shared/forms/fields.ts";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import {
  type Calendar,
  dateAt,
  describeBridges,
  holidayRegions,
  isYearly,
  maxClosures,
  maxTerms,
  type Period,
  withAssumedSummer,
} from "#words/calendar.ts";
import { dateFormat } from "#words/format.ts";
import { FactForm } from "../parts/facts.tsx";
import { RowList } from "./row-list.tsx";

export interface CalendarFormProps {
  readonly saved: EstablishmentView;
  readonly close: () => void;
}

export const saveCalendar = (body: EstablishmentChange) => callApi("PUT /api/v1/establishment", { body });

const listTwoDigits = (length: number): string[] =>
  Array.from({ length }, (_, n) => String(n + 1).padStart(2, "0"));

/** A day of every year, as MM-DD. */
function YearlyDayField({ label, value, change }: Bound<string> & { readonly label: string }) {
  const { say, language } = useWords();
  const [month = "01", day = "01"] = value.split("-");
  const months = dateFormat(language, { month: "long" }, "UTC");
  return (
    <Fieldset legend={label} variant="unstyled" styles={{ legend: { marginBottom: 2 } }}>
      <Group gap={4} wrap="nowrap">
        <NativeSelectField
          aria-label={say("calendar.day")}
          data={listTwoDigits(31)}
          value={day}
          change={(chosen) => change(`${month}-${chosen}`)}
        />
        <NativeSelectField
          aria-label={say("calendar.month")}
          data={listTwoDigits(12).map((each) => ({
            value: each,
            label: months.format(Date.parse(`2001-${each}`)),
          }))}
          value={month}
          change={(chosen) => change(`${chosen}-${day}`)}
        />
      </Group>
    </Fieldset>
  );
}

function BridgeWarning({ saved, change }: { readonly saved: Calendar; readonly change: Calendar }) {
  const { say, language } = useWords();
  const sentences = describeBridges(language, saved, change, dateAt(Date.now(), useZone() ?? "UTC"));
  if (sentences.length === 0) return null;
  return (
    <Alert color="yellow" role="status" title={say("calendar.bridge")}>
      {sentences.map((sentence) => (
        <Text key={sentence} size="sm">
          {sentence}
        </Text>
      ))}
    </Alert>
  );
}

export function PeriodsForm({ saved, close }: CalendarFormProps) {
  const { yearStarts, terms, version } = saved;
  const { say } = useWords();
  return (
    <FactForm initialValues={{ yearStarts, terms, version }} save={saveCalendar} close={close}>
      {(form) => (
        <>
          <YearlyDayField label={say("calendar.year.starts")} {...form.bind("yearStarts")} />
          <RowList {...form.bind("terms")} blank="01-01" max={maxTerms} addLabel={say("calendar.term.add")}>
            {(day, change, number) => (
              <YearlyDayField label={say("calendar.term.starts", { number })} value={day} change={change} />
            )}
          </RowList>
          <Hint>{say("calendar.periods.hint")}</Hint>
          <BridgeWarning saved={saved} change={form.values} />
        </>
      )}
    </FactForm>
  );
}

export function HolidaysForm({ saved: { holidays }, close }: CalendarFormProps) {
  const { say, optionsOf } = useWords();
  const regions = optionsOf("calendar.holidays", holidayRegions);
  return (
    <FactForm initialValues={{ holidays }} save={saveCalendar} close={close}>
      {(form) => (
        <NativeSelectField label={say("calendar.holidays")} data={regions} {...form.bind("holidays")} />
      )}
    </FactForm>
  );
}

const blankClosure: Period = { from: "", to: "" };

export function ClosuresForm({
  saved,
  close,
  isAdding,
}: CalendarFormProps & { readonly isAdding?: boolean }) {
  const { say } = useWords();
  const closures: readonly Period[] = [
    ...(withAssumedSummer(saved).closures ?? []),
    ...(isAdding ? [blankClosure] : []),
  ];
  return (
    <FactForm initialValues={{ closures, version: saved.version }} save={saveCalendar} close={close}>
      {(form) => (
        <>
          <RowList
            {...form.bind("closures")}
            blank={blankClosure}
            max={maxClosures}
            addLabel={say("calendar.closure.add")}
          >
            {(closure, change) => <ClosureFields value={closure} change={change} />}
          </RowList>
          <Hint>{say("calendar.closures.hint")}</Hint>
        </>
      )}
    </FactForm>
  );
}

function ClosureFields({ value, change }: Bound<Period>) {
  const { say } = useWords();
  const bind = bindParts(value, change);
  const yearly = { from: value.from.slice(-5) || "01-01", to: value.to.slice(-5) || "01-01" };
  return (
    <>
      {(["from", "to"] as const).map((end) => {
        const field = { label: say(`calendar.closure.${end}`), ...bind(end) };
        if (isYearly(value)) return <YearlyDayField key={end} {...field} />;
        // Only the last day must not be in the past, because a closure may have begun already.
        const DayField = end === "to" ? ComingDateField : TextField;
        return <DayField key={end} type="date" required withAsterisk={false} {...field} />;
      })}
      <CheckboxField
        w="100%"
        label={say("calendar.closure.yearly")}
        value={isYearly(value)}
        change={(isOn) => change(isOn ? yearly : blankClosure)}
      />
    </>
  );
}
