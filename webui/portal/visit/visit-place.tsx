// Tells a visitor where the place is and whether it is open. The hours of the week unfold.
import { Group, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { useWords } from "#shared/languages/words.tsx";
import {
  formatHoursOn,
  formatTimeOfDay,
  formatWeekday,
  hoursOfSite,
  isPlaceOpen,
  isWithinHours,
  toLocalTime,
  weekdays,
} from "#words/printing/opening-hours.ts";

export function VisitPlace({ zone }: { readonly zone: string }) {
  const { say, language } = useWords();
  const { data: place } = useQuery(establishmentQuery);
  if (!place) return null;
  const hours = hoursOfSite(place, undefined);
  const now = Date.now();
  const running =
    isPlaceOpen(place, undefined, now, zone) &&
    hours.find((each) => isWithinHours(each, toLocalTime(now, zone)));
  return (
    <Group justify="space-between" align="baseline" gap="0 16px">
      {hours.length > 0 && (
        <details>
          <Text component="summary" py={10} c={running ? "var(--quoin-ready)" : "dimmed"}>
            {running
              ? say("visit.open-until", { time: formatTimeOfDay(language, running.to) })
              : say("visit.closed")}
          </Text>
          {weekdays.map((day) => (
            <Group key={day} justify="space-between">
              <Text>{formatWeekday(language, day, "long")}</Text>
              <Text>{formatHoursOn(language, hours, day)}</Text>
            </Group>
          ))}
        </details>
      )}
      {place.streetAddress && <Text c="dimmed">{place.streetAddress}</Text>}
    </Group>
  );
}
