// Shows the place's year with its terms, holidays and closures.
import { Anchor } from "@mantine/core";
import { useState } from "react";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import { useWords, useZone } from "#shared/languages/words.tsx";
import {
  addDays,
  dateAt,
  describeCalendar,
  isClosedOn,
  type Period,
  periodOn,
  splitByMonth,
  withAssumedSummer,
} from "#words/calendar.ts";
import { dateFormat } from "#words/format.ts";
import { EditableFact, Facts } from "../parts/facts.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import classes from "./calendar.module.css";
import { ClosuresForm, HolidaysForm, PeriodsForm } from "./calendar-forms.tsx";

const forms = { year: PeriodsForm, terms: PeriodsForm, holidays: HolidaysForm, closures: ClosuresForm };

export function CalendarCard({ saved }: { readonly saved: EstablishmentView }) {
  const { say, language } = useWords();
  const [isAdding, setAdding] = useState(false);
  const today = dateAt(Date.now(), useZone() ?? "UTC");
  const year = periodOn("year", today, saved);
  const name = [...new Set([year.from.slice(0, 4), year.to.slice(0, 4)])].join("–");
  return (
    <Section
      title={say("calendar.title")}
      id="calendar"
      beside={say("calendar.open-in", { year: name })}
      aside={
        <Anchor component="button" onClick={() => setAdding(true)}>
          {say("calendar.closure.add")}
        </Anchor>
      }
    >
      <div className={classes["year"]} aria-hidden>
        {splitByMonth(year).map((month) => (
          <div key={month.from} data-current={(month.from <= today && today <= month.to) || undefined}>
            <div className={classes["track"]} style={{ backgroundImage: paintOpenDays(saved, month) }} />
            {dateFormat(language, { month: "short" }, "UTC").format(Date.parse(month.from))}
          </div>
        ))}
      </div>
      <Facts>
        {describeCalendar(language, saved, today).map(({ part, label, text }) => {
          const PartForm = forms[part];
          return (
            <EditableFact
              key={part}
              name={label}
              value={text}
              edit={(close) => <PartForm saved={saved} close={close} />}
            />
          );
        })}
      </Facts>
      <Aside title={say("calendar.closures")} close={() => setAdding(false)}>
        {isAdding && <ClosuresForm saved={saved} close={() => setAdding(false)} isAdding />}
      </Aside>
    </Section>
  );
}

function paintOpenDays(saved: EstablishmentView, { from, to }: Period): string {
  const days = Number(to.slice(8)) - Number(from.slice(8)) + 1;
  const stops = Array.from({ length: days }, (_, n) => {
    const isClosed = isClosedOn(withAssumedSummer(saved), addDays(from, n));
    return `${isClosed ? "transparent" : "var(--quoin-bar)"} 0 ${(100 * (n + 1)) / days}%`;
  });
  return `linear-gradient(to right, ${stops.join()})`;
}
