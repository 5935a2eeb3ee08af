// Language picker that also saves the choice to the signed-in administrator's profile.

import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { LanguageChoice } from "../../shared/language-choice.tsx";
import type { Language } from "../../shared/words.tsx";

export function MyLanguage() {
  const { mutate } = useAction((language: Language) => callApi("PATCH /api/v1/me", { body: { language } }));
  return <LanguageChoice chosen={mutate} />;
}
