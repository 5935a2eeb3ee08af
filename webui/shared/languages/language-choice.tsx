// Switch between the languages that the place offers, each labelled in its own language.
import { Input } from "@mantine/core";
import { IconWorld } from "@tabler/icons-react";
import { languageNames } from "./language-names.ts";
import { type Language, useWords } from "./words.tsx";

export function LanguageChoice({ chosen }: { readonly chosen?: (language: Language) => void }) {
  const { language, offered, choose, say } = useWords();
  if (offered.length < 2) return null;
  return (
    <Input
      component="select"
      aria-label={say("page.language")}
      leftSection={<IconWorld size={18} aria-hidden />}
      className="fitted"
      flex="none"
      pointer
      value={language}
      onChange={({ currentTarget: { value } }) => {
        choose(value);
        chosen?.(value);
      }}
    >
      {offered.map((each) => (
        <option key={each} value={each} lang={each}>
          {languageNames[each]}
        </option>
      ))}
    </Input>
  );
}
