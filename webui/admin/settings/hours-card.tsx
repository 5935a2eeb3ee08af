// Shows and changes the opening hours of the place and of its sites, and who may print outside them.
import { Anchor, Group, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import type { LocaleView } from "#features/settings/routes/place.ts";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import { bindParts } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import {
  formatHoursOn,
  formatTimeOfDay,
  formatWeekday,
  hoursOfSite,
  isPlaceOpen,
  isWithinHours,
  listHoursOn,
  toLocalTime,
  weekdays,
} from "#words/calendar.ts";
import { defined } from "#words/defined.ts";
import { FactForm } from "../parts/facts.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { UnitsInput } from "../parts/inputs/unit-input.tsx";
import { WeekdaysField } from "../parts/inputs/weekdays-field.tsx";
import { unitsQuery, unitTitle } from "../parts/unit-kinds.ts";
import { useUnitNames } from "../parts/unit-names.ts";
import classes from "./calendar.module.css";
import { type CalendarFormProps, saveCalendar } from "./calendar-forms.tsx";
import { RowList } from "./row-list.tsx";

export function HoursCard({ saved }: { readonly saved: EstablishmentView }) {
  const { say, language } = useWords();
  const [isEditing, setEditing] = useState(false);
  const [chosen, choose] = useState("");
  const sites = useQuery(unitsQuery("site")).data?.units ?? [];
  const { whenClosed, zone: ofPlace = "UTC" } = useApi("GET /api/v1/place").data ?? {};
  const { name: site, zone = ofPlace } = sites.find(({ name }) => name === chosen) ?? {};
  const hours = hoursOfSite(saved, site);
  const now = toLocalTime(Date.now(), zone);
  const closes = hours.find((range) => isWithinHours(range, now))?.to;
  const state = isPlaceOpen(saved, site, Date.now(), zone) ? (
    closes && (
      <StatusBadge tone="ready">
        {say("calendar.open-until", { time: formatTimeOfDay(language, closes) })}
      </StatusBadge>
    )
  ) : (
    <StatusBadge tone="held">{say("calendar.closed")}</StatusBadge>
  );
  const choices = [
    { value: "", label: say("calendar.hours.everywhere") },
    ...sites.map((each) => ({ value: each.name, label: unitTitle(each) })),
  ];
  const title = say("calendar.hours");
  const aside = (
    <Group gap="sm">
      {sites.length > 0 && (
        <NativeSelectField
          size="xs"
          aria-label={say("calendar.hours.site")}
          data={choices}
          value={chosen}
          change={choose}
        />
      )}
      <Anchor
        component="button"
        aria-label={say("page.edit.named", { name: title })}
        onClick={() => setEditing(true)}
      >
        {say("page.edit")}
      </Anchor>
    </Group>
  );
  return (
    <Section title={title} id="hours" beside={whenClosed && state} aside={aside} isBare>
      {hours.length > 0 ? <Week hours={hours} now={now} /> : <Hint>{say("calendar.hours.none")}</Hint>}
      {whenClosed && (hours.length > 0 || whenClosed !== "everybody") && (
        <WhoPrints whenClosed={whenClosed} />
      )}
      <Aside title={title} close={() => setEditing(false)}>
        {isEditing && whenClosed && (
          <HoursForm saved={saved} site={site} whenClosed={whenClosed} close={() => setEditing(false)} />
        )}
      </Aside>
    </Section>
  );
}

function WhoPrints({ whenClosed }: Pick<LocaleView, "whenClosed">) {
  const { say } = useWords();
  const { titleOf } = useUnitNames("group");
  if (whenClosed === "everybody") return <Text>{say("calendar.when-closed.everybody")}</Text>;
  const groups = whenClosed.map(titleOf).join(", ");
  return (
    <Text>
      {groups ? say("calendar.when-closed.groups", { groups }) : say("calendar.when-closed.nobody")}
    </Text>
  );
}

interface WeekProps {
  readonly hours: ReturnType<typeof hoursOfSite>;
  readonly now: ReturnType<typeof toLocalTime>;
}

const hourOf = (time: string): number => Number(time.slice(0, 2)) + Number(time.slice(3)) / 60;

function Week({ hours, now }: WeekProps) {
  const { language } = useWords();
  const isDaytime = hours.every(({ from, to }) => from >= "08:00" && from < to && to <= "20:00");
  const [first, length] = isDaytime ? [8, 12] : [0, 24];
  const percentOf = (time: string): number =>
    Math.max(0, Math.min(100, (100 * (hourOf(time) - first)) / length));
  return (
    <div>
      <div className={classes["day"]} aria-hidden>
        <div className={classes["scale"]}>
          {[0, 1, 2, 3].map((third) => (
            <span key={third}>{formatTimeOfDay(language, `${first + (third * length) / 3}:00`)}</span>
          ))}
        </div>
      </div>
      {weekdays.map((day) => (
        <div key={day} className={classes["day"]} aria-current={day === now.day ? "date" : undefined}>
          <Text span inherit tt="capitalize">
            {formatWeekday(language, day, "long")}
          </Text>
          <div className={classes["track"]}>
            {listHoursOn(hours, day).map(({ from, to }) => (
              <span
                key={from + to}
                className={classes["open"]}
                style={{ left: `${percentOf(from)}%`, right: from < to ? `${100 - percentOf(to)}%` : 0 }}
              />
            ))}
            {day === now.day && (
              <span className={classes["now"]} style={{ left: `${percentOf(now.time)}%` }} />
            )}
          </div>
          <span>{formatHoursOn(language, hours, day)}</span>
        </div>
      ))}
    </div>
  );
}

interface HoursFormProps extends CalendarFormProps, Pick<LocaleView, "whenClosed"> {
  readonly site: string | undefined;
}

function HoursForm({ saved, site, whenClosed, close }: HoursFormProps) {
  const { say } = useWords();
  const hours: EstablishmentView["hours"] = saved.hours.filter((range) => range.site === site);
  const others = saved.hours.filter((range) => range.site !== site);
  const blank: (typeof hours)[number] = {
    from: "08:00",
    to: "18:00",
    days: [1, 2, 3, 4, 5],
    ...defined({ site }),
  };
  return (
    <FactForm
      initialValues={{ hours, whenClosed, version: saved.version }}
      save={(values) => saveCalendar({ ...values, hours: [...others, ...values.hours] })}
      close={close}
    >
      {({ bind, set, values }) => (
        <>
          {site && <Hint>{say("calendar.hours.site.hint")}</Hint>}
          <RowList {...bind("hours")} blank={blank} addLabel={say("calendar.hours.add")}>
            {(range, change) => (
              <>
                {(["from", "to"] as const).map((end) => (
                  <TextField
                    key={end}
                    type="time"
                    label={say(`calendar.hours.${end}`)}
                    {...bindParts(range, change)(end)}
                  />
                ))}
                <WeekdaysField value={range.days} change={(days) => change({ ...range, days })} />
              </>
            )}
          </RowList>
          <SwitchField
            my="sm"
            label={say("calendar.when-closed.refuse")}
            value={values.whenClosed !== "everybody"}
            change={(isOn) => set("whenClosed")(isOn ? [] : "everybody")}
          />
          {values.whenClosed !== "everybody" && (
            <UnitsInput
              kind="group"
              label={say("calendar.when-closed.except")}
              description=""
              words={values.whenClosed}
              change={set("whenClosed")}
            />
          )}
        </>
      )}
    </FactForm>
  );
}
