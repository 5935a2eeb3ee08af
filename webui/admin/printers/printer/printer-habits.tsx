// Lists what a printer was seen to refuse or ignore, and what the box does about it.
import { Section } from "#admin/parts/frame/section.tsx";
import { SentenceList } from "#admin/parts/lists/sentence-list.tsx";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useWords } from "#shared/languages/words.tsx";

export function PrinterHabits({ printer: { habits } }: { readonly printer: PrinterView }) {
  const { say } = useWords();
  if (!habits) return null;
  return (
    <Section title={say("habit.head")}>
      <SentenceList size="sm" spacing={4} items={habits.map(({ sentence }) => sentence)} />
    </Section>
  );
}
