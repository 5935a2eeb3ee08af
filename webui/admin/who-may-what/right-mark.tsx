// The signs for a right that is allowed, not allowed, never allowed or not set, and the legend of them.
import { Group, Stack, Text } from "@mantine/core";
import { IconBan, IconCheck, IconMinus, IconX } from "@tabler/icons-react";
import { useWords } from "#shared/languages/words.tsx";
import type { Tick } from "./ticks.ts";

const marks = {
  unset: { Icon: IconMinus, color: undefined },
  yes: { Icon: IconCheck, color: "var(--mantine-color-teal-text)" },
  no: { Icon: IconX, color: "var(--mantine-color-dimmed)" },
  never: { Icon: IconBan, color: "var(--mantine-color-red-text)" },
} as const;

export const markOf = (tick: Tick | undefined): keyof typeof marks =>
  tick === undefined ? "unset" : tick === "never" ? tick : tick ? "yes" : "no";

/** The icon for a right's value. Screen readers read `label`, if it is given. */
export function RightMark({ tick, label }: { readonly tick: Tick | undefined; readonly label?: string }) {
  const { Icon, color } = marks[markOf(tick)];
  return (
    <Icon
      size={20}
      color={color}
      aria-label={label}
      aria-hidden={label === undefined}
      style={{ verticalAlign: "middle", flex: "none" }}
    />
  );
}

export function RightLegend() {
  const { say } = useWords();
  return (
    <Stack gap={4} my="sm">
      {([true, false, "never"] as const).map((tick) => (
        <Group key={markOf(tick)} gap="xs" wrap="nowrap" align="flex-start">
          <RightMark tick={tick} />
          <Text size="sm">
            {say(`right.${markOf(tick)}`)}
            {tick !== true && `. ${say(tick ? "right.never.hint" : "right.no.hint")}`}
          </Text>
        </Group>
      ))}
    </Stack>
  );
}
