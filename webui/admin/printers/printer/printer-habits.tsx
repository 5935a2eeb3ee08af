// Lists what a printer was seen to refuse or ignore, and what the box does about it.
import { List } from "@mantine/core";
import { Section } from "#admin/parts/frame/section.tsx";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useWords } from "#shared/languages/words.tsx";

export function PrinterHabits({ printer: { habits } }: { readonly printer: PrinterView }) {
  const { say } = useWords();
  if (!habits) return null;
  return (
    <Section title={say("habit.head")}>
      <List size="sm" spacing={4}>
        {habits.map(({ habit, sentence }) => (
          <List.Item key={habit}>{sentence}</List.Item>
        ))}
      </List>
    </Section>
  );
}
