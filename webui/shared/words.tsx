// Language of a page: the daemon's own catalogues, so that a page and the box never say one thing in two ways.
import {
  createContext,
  type ReactNode,
  useCallback,
  useContext,
  useEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { type AwayBox, awayText } from "../../daemon/words/away.ts";
import { formatCount, formatDate, formatWhen, formatMoment, formatMoney } from "../../daemon/words/format.ts";
import {
  type Key,
  type Language,
  languageOf,
  languages,
  say,
  type Values,
} from "../../daemon/words/index.ts";
import { askIn } from "./api.ts";
import { learn } from "./catalogues.ts";
import { beginAnew } from "./anew.ts";

export interface Words {
  readonly language: Language;
  readonly choose: (language: Language) => void;
  /** Lends a language for one visit, on a page that many people use; undefined: the page's own again. Not kept. */
  readonly lend: (language: Language | undefined) => void;
  readonly say: <K extends Key>(key: K, ...values: Values<K>) => string;
  /** Ten-thousandths of the unit, as the reader writes money. */
  readonly money: (amount: number) => string;
  /** The code of the currency of every amount. */
  readonly currency: string;
  readonly count: (n: number) => string;
  readonly date: (at: number) => string;
  /** Without its seconds. */
  readonly when: (at: number) => string;
  /** Without its year and seconds. */
  readonly moment: (at: number) => string;
  /** Text about a job whose document is out of reach. */
  readonly away: (away: AwayBox) => string;
  /** Name of a printer that people read. */
  readonly printerName: (printer: string) => string;
}

type FromSite = "money" | "currency" | "date" | "when" | "moment" | "away" | "printerName";

const Context = createContext<Omit<Words, FromSite> | undefined>(undefined);
/** Currency of every amount on the page. */
export const Currency = createContext("EUR");
/** Time zone of every time on the page: the site's own; undefined before the box has sent it. */
export const Zone = createContext<string | undefined>(undefined);
/** Names of printers that people read, by those of their addresses. */
export const PrinterTitles = createContext<Readonly<Record<string, string>>>({});
const kept = "quoin-language";

type Part = () => Promise<{ readonly words: object }>;
/** Sentences of a face's first view, and its other ones (webui/catalogue-parts.ts). */
export type Catalogues = Readonly<Record<Language, { readonly first: Part; readonly rest: Part }>>;

/** Fetches a part of a catalogue; false: it could not be had now. */
export const learnPart = (language: Language, part: Part): Promise<boolean> =>
  part().then(
    ({ words }) => learn(language, words),
    () => false,
  );

/** Returns the language that a page begins with: the one chosen on this device, else the browser's. */
export const firstLanguage = (): Language => languageOf(localStorage.getItem(kept) ?? navigator.language);

/** Provider for {@link useWords}: keeps the page's language, and loads a catalogue before it switches to it. */
export function WordsProvider({
  catalogues,
  children,
}: {
  readonly catalogues: Catalogues;
  readonly children: ReactNode;
}) {
  const [own, setOwn] = useState(firstLanguage);
  const [lent, setLent] = useState<Language | undefined>();
  const language = lent ?? own;
  askIn(language);
  useEffect(() => {
    document.documentElement.lang = language;
  }, [language]);
  // Number of the last choice of a language: of two in quick succession the later one counts, whichever loads first.
  const turn = useRef(0);
  const once = useCallback(
    async (wanted: Language, speak: () => void): Promise<void> => {
      turn.current += 1;
      const mine = turn.current;
      const { first, rest } = catalogues[wanted];
      const known = await Promise.all([learnPart(wanted, first), learnPart(wanted, rest)]);
      if (known.includes(false)) await beginAnew();
      else if (mine === turn.current) speak();
    },
    [catalogues],
  );
  // Stable for the life of the page: components need not follow every change of language.
  const choose = useCallback(
    (wanted: Language) => {
      localStorage.setItem(kept, wanted);
      void once(wanted, () => setOwn(wanted));
    },
    [once],
  );
  const lend = useCallback(
    (wanted: Language | undefined) => {
      if (wanted !== undefined) return void once(wanted, () => setLent(wanted));
      turn.current += 1;
      setLent(undefined);
    },
    [once],
  );
  const words = useMemo(
    (): Omit<Words, FromSite> => ({
      language,
      choose,
      lend,
      say: (key, ...values) => say(language, key, ...values),
      count: (n) => formatCount(language, n),
    }),
    [language, choose, lend],
  );
  return <Context value={words}>{children}</Context>;
}

/** The place's own zone; undefined before the box has said it. */
export const useZone = (): string | undefined => useContext(Zone);

/** Returns the sentences and formats of the page's language, with the box's currency, time zone and printer titles. */
export function useWords(): Words {
  const words = useContext(Context);
  const currency = useContext(Currency);
  const zone = useContext(Zone);
  const titles = useContext(PrinterTitles);
  if (!words) throw new Error("no words around");
  return useMemo(
    () => ({
      ...words,
      currency,
      money: (amount) => formatMoney(words.language, amount as Parameters<typeof formatMoney>[1], currency),
      date: (at) => formatDate(words.language, at, zone),
      when: (at) => formatWhen(words.language, at, zone),
      moment: (at) => formatMoment(words.language, at, zone),
      away: (away) => awayText(words.language, away, zone),
      printerName: (printer) => titles[printer] ?? printer,
    }),
    [words, currency, zone, titles],
  );
}

export { type Language, languages };
