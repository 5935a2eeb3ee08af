// Translations and formatters for the pages. They use the daemon's own catalogues, so a page and the box
// always use the same wording.

import { useQuery } from "@tanstack/react-query";
import { createContext, type ReactNode, useCallback, useContext, useEffect, useMemo, useState } from "react";
import { type AwayBox, unreachableBoxText } from "#words/away.ts";
import {
  formatBytes,
  formatCount,
  formatDate,
  formatDay,
  formatMoment,
  formatMoney,
  formatPrice,
  formatWhen,
} from "#words/format.ts";
import { type Key, type Language, languages, say, sayAt, type Values } from "#words/index.ts";
import { type OfficePaper, placeUsage, setPlaceUsage, usualPaper } from "#words/place-usage.ts";
import { toTermKey } from "#words/term-names.ts";
import { setRequestLanguage } from "../api.ts";
import { establishmentQuery } from "../establishment-query.ts";
import { reloadIfReachable } from "../reload.ts";
import { type CataloguePart, catalogueLoaders } from "./catalogue-loaders.ts";
import { extendCatalogues } from "./catalogues.ts";
import { type App, choosePageLanguage, listPageLanguages } from "./page-language.ts";

type WithoutHint<K> = K extends `${infer Stem}.hint` ? Stem : never;
/** The key of a text that has a hint, under the same key followed by `.hint`. */
export type HintedKey = Extract<WithoutHint<Key>, Key>;

export interface Words {
  readonly language: Language;
  /** The languages that a reader can choose. */
  readonly offered: readonly Language[];
  readonly choose: (language: Language) => void;
  /**
   * Switches the language temporarily, without saving it, for one session on a shared screen. Pass undefined
   * to switch back.
   */
  readonly lend: (language: Language | undefined) => void;
  readonly say: <K extends Key>(key: K, ...values: Values<K>) => string;
  /** Returns a field's label, with its hint as the description. */
  readonly labelled: (key: HintedKey) => { label: string; description: string };
  /** Returns the options of a drop-down. The text of each has the key `prefix.value`. */
  readonly optionsOf: <Prefix extends string, const Value extends string>(
    prefix: Prefix & (`${Prefix}.${Value}` extends Key ? unknown : never),
    values: readonly Value[],
  ) => { value: NoInfer<Value>; label: string }[];
  /** Formats an amount given in ten-thousandths of the currency unit. */
  readonly money: (amount: number) => string;
  /** Formats what pages cost the person who prints them. Empty where the place charges nothing. */
  readonly priceText: (amount: number) => string;
  /** False where the place charges nothing. A page then shows no price, credit or refund. */
  readonly charges: boolean;
  readonly region: string | undefined;
  /** The place's usual paper. */
  readonly paper: OfficePaper;
  /** The site's currency code, such as EUR. */
  readonly currency: string;
  readonly count: (n: number) => string;
  readonly fileSize: (bytes: number) => string;
  /** Formats a day of the calendar, given as `2026-01-31`. */
  readonly calendarDay: (day: string) => string;
  readonly date: (at: number) => string;
  /** Formats a date and time without seconds. */
  readonly when: (at: number) => string;
  /** Formats a date and time without seconds, and without the year if it is near. */
  readonly moment: (at: number) => string;
  /** Describes a job whose document is on an unreachable box. */
  readonly away: (away: AwayBox) => string;
  /** Returns a printer's display title, or its name if it has none. */
  readonly printerName: (printer: string) => string;
}

type DerivedKeys =
  | "money"
  | "priceText"
  | "currency"
  | "date"
  | "when"
  | "moment"
  | "away"
  | "printerName"
  | "labelled"
  | "optionsOf";

const WordsContext = createContext<Omit<Words, DerivedKeys> | undefined>(undefined);
/** Currency of every amount on the page. Until the box has sent it, it is ISO 4217's code for none. */
export const CurrencyContext = createContext("XXX");
/** The site's time zone, used for every time on the page. It is undefined until the box has sent it. */
export const TimeZoneContext = createContext<string | undefined>(undefined);
/** Display titles of the printers, by printer name. */
export const PrinterTitlesContext = createContext<Readonly<Record<string, string>>>({});
const storageKey = "quoin-language";

/**
 * Downloads one part of a language's translations and adds it to those already loaded. Returns false if the
 * download failed.
 */
export async function loadCataloguePart(language: Language, part: CataloguePart): Promise<boolean> {
  const loaded = await catalogueLoaders[language]?.[part]().catch(() => undefined);
  if (loaded) extendCatalogues(loaded.words);
  return loaded !== undefined;
}

/** Returns the page's language, from what this device and the place say. */
export const findLanguage = (
  app: App,
  ofPlace: readonly Language[] | undefined,
  saved = localStorage.getItem(storageKey),
): Language => choosePageLanguage({ app, ofPlace, saved, ofBrowser: navigator.languages.join() });

interface ProviderProps {
  readonly app: App;
  /** The language whose first translations are loaded already. */
  readonly initial: Language;
  readonly children: ReactNode;
}

/**
 * Provider for {@link useWords}. It holds the page's language, and loads a language's translations before
 * switching to that language.
 */
export function WordsProvider({ app, initial, children }: ProviderProps) {
  const place = useQuery(establishmentQuery).data;
  const { vocabulary, terms, languages: ofPlace } = place ?? {};
  setPlaceUsage(place);
  const { region, chargesNothing } = placeUsage();
  const paper = usualPaper();
  const [saved, setSaved] = useState(() => localStorage.getItem(storageKey));
  const [lent, lend] = useState<Language | undefined>();
  const [language, setLanguage] = useState(initial);
  const wanted = lent ?? findLanguage(app, ofPlace, saved);
  setRequestLanguage(language);
  useEffect(() => {
    document.documentElement.lang = language;
    if (wanted === language) return;
    // The later of two quick changes wins, no matter whose translations finish loading first.
    let isLatest = true;
    void Promise.all([loadCataloguePart(wanted, "first"), loadCataloguePart(wanted, "rest")]).then(
      async (results) => {
        if (results.includes(false)) await reloadIfReachable();
        else if (isLatest) setLanguage(wanted);
      },
    );
    return () => {
      isLatest = false;
    };
  }, [wanted, language]);
  // This callback is stable, so effects that use it do not rerun when the language changes.
  const choose = useCallback((target: Language) => {
    localStorage.setItem(storageKey, target);
    setSaved(target);
  }, []);
  const words = useMemo(
    (): Omit<Words, DerivedKeys> => ({
      language,
      // A reader may have got English at a place that does not offer it.
      offered: [...new Set([...listPageLanguages(app, ofPlace), language])],
      choose,
      lend,
      region,
      paper,
      charges: !chargesNothing,
      say: (key, ...values) =>
        vocabulary
          ? sayAt(vocabulary, language, toTermKey(key, terms), ...values)
          : say(language, key, ...values),
      count: (n) => formatCount(language, n),
      fileSize: (bytes) => formatBytes(language, bytes),
      calendarDay: (day) => formatDay(language, Date.parse(day), "UTC"),
    }),
    [app, language, ofPlace, vocabulary, terms, region, paper, chargesNothing, choose],
  );
  return <WordsContext value={words}>{children}</WordsContext>;
}

/** Returns the site's time zone, or undefined until the box has sent it. */
export const useZone = (): string | undefined => useContext(TimeZoneContext);

/**
 * Returns the translations and formatters for the page's language, using the site's currency, time zone and
 * printer titles.
 */
export function useWords(): Words {
  const words = useContext(WordsContext);
  const currency = useContext(CurrencyContext);
  const zone = useContext(TimeZoneContext);
  const titles = useContext(PrinterTitlesContext);
  if (!words) throw new Error("no words around");
  const textOf = words.say as (key: string) => string;
  return useMemo(
    () => ({
      ...words,
      labelled: (key) => ({ label: textOf(key), description: textOf(`${key}.hint`) }),
      optionsOf: (prefix, values) => values.map((value) => ({ value, label: textOf(`${prefix}.${value}`) })),
      currency,
      money: (amount) => formatMoney(words.language, amount as Parameters<typeof formatMoney>[1], currency),
      priceText: (amount) => formatPrice(words.language, amount, currency),
      date: (at) => formatDate(words.language, at, zone),
      when: (at) => formatWhen(words.language, at, zone),
      moment: (at) => formatMoment(words.language, at, zone, Date.now()),
      away: (away) => unreachableBoxText(words.language, away, zone),
      printerName: (printer) => titles[printer] ?? printer,
    }),
    [words, textOf, currency, zone, titles],
  );
}

export { type Language, languages };
