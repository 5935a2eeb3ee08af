// Switch between French and English, each labelled in its own language.
import { SegmentedControl } from "@mantine/core";
import { languageNames } from "./language-names.ts";
import { languages, useWords } from "./words.tsx";

export function LanguageChoice({
  chosen,
}: {
  readonly chosen?: (language: (typeof languages)[number]) => void;
}) {
  const { language, choose, say } = useWords();
  return (
    <SegmentedControl
      aria-label={say("page.language")}
      value={language}
      onChange={(selected) => {
        choose(selected);
        chosen?.(selected);
      }}
      data={languages.map((each) => ({ value: each, label: languageNames[each] }))}
    />
  );
}
