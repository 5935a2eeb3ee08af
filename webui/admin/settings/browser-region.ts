// Proposes a place's region from the administrator's browser.
import { regions } from "#words/place-usage.ts";

/** Not every browser has `getTimeZones`. */
type Locale = Intl.Locale & { getTimeZones?(): string[] | undefined };

/** The time zone says more than the language, since many browsers abroad are set to American English. */
export function findBrowserRegion(): string | undefined {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const ofLanguages = navigator.languages
    .flatMap((tag) => new Intl.Locale(tag).region ?? [])
    .filter((region) => regions.includes(region));
  const hasZone = (region: string) =>
    (new Intl.Locale("und", { region }) as Locale).getTimeZones?.()?.includes(timeZone);
  return [...ofLanguages, ...regions].find(hasZone) ?? ofLanguages[0];
}
