// Fields for a place's languages, region, paper, currency and time zone, in the settings and in the first run.
import { Checkbox, Group } from "@mantine/core";
import { useMemo } from "react";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import type { LocaleView } from "#features/settings/routes/place.ts";
import { callApi } from "#shared/api.ts";
import type { Fields } from "#shared/forms/fields.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { languageNames } from "#shared/languages/language-names.ts";
import { type Language, useWords, type Words } from "#shared/languages/words.tsx";
import { formatTime } from "#words/format.ts";
import { allLanguages, toFullLanguage } from "#words/index.ts";
import {
  currencyByRegion,
  type OfficePaper,
  officePapers,
  paperOfRegion,
  regions,
} from "#words/place-usage.ts";
import { waitForRestart } from "../parts/settings/wait-for-restart.ts";

export type LocaleValues = {
  readonly language: Language;
  readonly offered: readonly Language[];
  readonly currency: string;
  readonly zone: string;
  /** Empty if the place has never chosen one. */
  readonly region: string;
  readonly paper: OfficePaper;
};

export const toLocaleValues = (
  { language, currency, zone }: LocaleView,
  { languages: chosen, region = "", paper = "a4" }: EstablishmentView,
): LocaleValues => ({
  language: chosen?.[0] ?? language,
  currency,
  zone,
  region,
  paper,
  offered: chosen ?? allLanguages,
});

/** Returns a region with its paper, and with its currency while that can still change. */
export const presetRegion = (region: string, place: LocaleView): Partial<LocaleValues> => ({
  region,
  paper: paperOfRegion(region),
  currency: (place.currencyFixed ? undefined : currencyByRegion[region]) ?? place.currency,
});

export const nameRegion = (language: Language, region: string): string =>
  new Intl.DisplayNames([language], { type: "region" }).of(region) ?? region;

export const describeRegion = (
  { say, language }: Words,
  { region, paper, currency, zone }: LocaleValues,
): string =>
  [region && nameRegion(language, region), say(`place.paper.${paper}`).replace(/,.*/, ""), currency, zone]
    .filter(Boolean)
    .join(" · ");

export const listLanguages = ({ language, offered }: LocaleValues): Language[] => [
  ...new Set([language, ...offered]),
];

/** Saves all but the languages on offer, and waits if the box restarts for it. */
export async function saveLocale(
  place: LocaleView,
  saved: EstablishmentView,
  { language: first, currency, zone, region, paper }: LocaleValues,
): Promise<void> {
  if (region !== (saved.region ?? "") || paper !== (saved.paper ?? "a4"))
    await callApi("PUT /api/v1/establishment", { body: { ...(region && { region }), paper } });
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
  const { say, optionsOf, language: uiLanguage } = useWords();
  const { zone, region } = form.values;
  const countries = useMemo(
    () =>
      regions
        .map((value) => ({ value, label: nameRegion(uiLanguage, value) }))
        .sort((a, b) => a.label.localeCompare(b.label, uiLanguage)),
    [uiLanguage],
  );
  const currencies = useCurrencies(uiLanguage);
  const zones = useMemo(() => [...new Set([zone, ...Intl.supportedValuesOf("timeZone")])], [zone]);
  return (
    <>
      <SelectField
        label={say("audit.field.region")}
        description={say("place.country.hint")}
        data={region ? countries : [{ value: "", label: say("place.country.none") }, ...countries]}
        searchable
        value={region}
        change={(chosen) => form.setValues(presetRegion(chosen, place))}
      />
      <SelectField
        label={say("audit.field.usualPaper")}
        data={optionsOf("place.paper", officePapers)}
        {...form.bind("paper")}
      />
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
export function useCurrencies(language: string): { value: string; label: string }[] {
  return useMemo(() => {
    const names = new Intl.DisplayNames([language], { type: "currency" });
    const others = Intl.supportedValuesOf("currency").filter((code) => code !== "EUR");
    return ["EUR", ...others].map((value) => ({ value, label: `${value} · ${names.of(value) ?? value}` }));
  }, [language]);
}
