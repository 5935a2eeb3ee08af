// Fields for a place's languages, currency and time zone, in the settings and in the first run.
import { Checkbox, Group } from "@mantine/core";
import { useMemo } from "react";
import type { LocaleView } from "../../../daemon/features/settings/routes/place.ts";
import { formatTime } from "../../../daemon/words/format.ts";
import { callApi } from "../../shared/api.ts";
import type { Fields } from "../../shared/fields.ts";
import { languageNames } from "../../shared/language-names.ts";
import { SelectField } from "../../shared/select-field.tsx";
import { type Language, useWords } from "../../shared/words.tsx";
import { waitForRestart } from "../parts/wait-for-restart.ts";
import { toFullLanguage, allLanguages } from "../../../daemon/words/index.ts";

export type LocaleValues = {
  readonly language: Language;
  readonly offered: readonly Language[];
  readonly currency: string;
  readonly zone: string;
};

export const toLocaleValues = (
  { language, currency, zone }: LocaleView,
  chosen: readonly Language[] | undefined,
): LocaleValues => ({ language: chosen?.[0] ?? language, currency, zone, offered: chosen ?? allLanguages });

export const listLanguages = ({ language, offered }: LocaleValues): Language[] => [
  ...new Set([language, ...offered]),
];

/** Saves the default language, the currency and the time zone, and waits if the box restarts for them. */
export async function saveLocale(
  place: LocaleView,
  { language: first, currency, zone }: LocaleValues,
): Promise<void> {
  const language = toFullLanguage(first);
  if (language === place.language && currency === place.currency && zone === place.zone) return;
  const { restarts } = await callApi("PUT /api/v1/place", { body: { language, currency, zone } });
  if (restarts) await waitForRestart();
}

export function LanguageFields({ form }: { readonly form: Fields<LocaleValues> }) {
  const { say } = useWords();
  return (
    <>
      <SelectField
        label={say("first-run.language")}
        data={allLanguages.map((value) => ({ value, label: languageNames[value] ?? value }))}
        {...form.bind("language")}
      />
      <Checkbox.Group
        label={say("place.languages.others")}
        description={say("place.languages.partial")}
        value={[...form.values.offered]}
        onChange={form.bind("offered").change}
      >
        <Group mt="xs">
          {allLanguages
            .filter((each) => each !== form.values.language)
            .map((each) => (
              <Checkbox key={each} value={each} label={languageNames[each]} />
            ))}
        </Group>
      </Checkbox.Group>
    </>
  );
}

export function RegionFields({
  form,
  place,
}: {
  readonly form: Fields<LocaleValues>;
  readonly place: LocaleView;
}) {
  const { say, language: uiLanguage } = useWords();
  const { zone } = form.values;
  const currencies = useCurrencies(uiLanguage);
  const zones = useMemo(() => [...new Set([zone, ...Intl.supportedValuesOf("timeZone")])], [zone]);
  return (
    <>
      <SelectField
        label={say("first-run.currency")}
        description={
          place.currencyFixed
            ? say("first-run.currency.fixed", { currency: place.currency })
            : say("first-run.currency.free")
        }
        data={currencies}
        disabled={place.currencyFixed}
        searchable
        {...form.bind("currency")}
      />
      <SelectField
        label={say("first-run.zone")}
        description={say("first-run.zone.hint", { time: formatTime(uiLanguage, Date.now(), zone) })}
        data={zones}
        searchable
        {...form.bind("zone")}
      />
    </>
  );
}

/** Lists the ISO 4217 currencies with their names, the euro first. */
function useCurrencies(language: string): { value: string; label: string }[] {
  return useMemo(() => {
    const names = new Intl.DisplayNames([language], { type: "currency" });
    const others = Intl.supportedValuesOf("currency").filter((code) => code !== "EUR");
    return ["EUR", ...others].map((value) => ({ value, label: `${value} · ${names.of(value) ?? value}` }));
  }, [language]);
}
