// Field that chooses one or more days of the week, from 1 for Monday.
import { Chip, Group, Input } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { formatWeekday, weekdays } from "#words/calendar.ts";

interface Props {
  /** Undefined means every day. */
  readonly value: readonly number[] | undefined;
  readonly change: (days: number[]) => void;
}

export function WeekdaysField({ value = weekdays, change }: Props) {
  const { say, language } = useWords();
  return (
    <Input.Wrapper label={say("printer.open.days")}>
      <Chip.Group
        multiple
        value={value.map(String)}
        onChange={(chosen) =>
          chosen.length > 0 && change(weekdays.filter((day) => chosen.includes(String(day))))
        }
      >
        <Group gap={6}>
          {weekdays.map((day) => (
            <Chip key={day} value={String(day)} size="sm">
              {formatWeekday(language, day, "short")}
            </Chip>
          ))}
        </Group>
      </Chip.Group>
    </Input.Wrapper>
  );
}
