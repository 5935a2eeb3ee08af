// Chooses the month that a page shows. It is kept in the address.
import { Button, Menu } from "@mantine/core";
import { IconCalendar, IconChevronDown } from "@tabler/icons-react";
import { useAddressParams } from "#shared/address.ts";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { addDays } from "#words/calendar.ts";
import { formatMonth, toUpperStart } from "#words/format.ts";

const offeredMonths = 24;

const addMonths = (month: string, n: number): string =>
  new Date(Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)) - 1 + n)).toISOString().slice(0, 7);

/** Returns this month in the site's time zone, and the chosen one with its first and last day. */
export function useMonth() {
  const zone = useZone();
  const current = new Intl.DateTimeFormat("en-CA", zone === undefined ? {} : { timeZone: zone })
    .format()
    .slice(0, 7);
  const chosen = useAddressParams().params.get("month") ?? "";
  const month = /^2\d{3}-(0[1-9]|1[0-2])$/.test(chosen) ? chosen : current;
  return { current, month, days: { from: `${month}-01`, to: addDays(`${addMonths(month, 1)}-01`, -1) } };
}

export function MonthPicker() {
  const { language } = useWords();
  const { put } = useAddressParams();
  const { current, month } = useMonth();
  const months = Array.from({ length: offeredMonths }, (_, ago) => addMonths(current, -ago));
  const labelOf = (each: string): string => toUpperStart(formatMonth(language, each));
  return (
    <Menu position="bottom-end" shadow="md">
      <Menu.Target>
        <Button
          variant="default"
          leftSection={<IconCalendar aria-hidden />}
          rightSection={<IconChevronDown size={16} aria-hidden />}
        >
          {labelOf(month)}
        </Button>
      </Menu.Target>
      <Menu.Dropdown mah={320} style={{ overflowY: "auto" }}>
        {months.map((each) => (
          <Menu.Item key={each} onClick={() => put({ month: each === current ? undefined : each })}>
            {labelOf(each)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}
