// Chooses a page's language among those that the place offers.
import { allLanguages, type Language, languageOf, languages } from "../../../daemon/words/index.ts";

/** The console has French and English. The kiosk is shared, so it remembers nobody's choice. */
export type App = "admin" | "portal" | "kiosk";

interface LanguageFacts {
  readonly app: App;
  /** The place's languages, the default first. Undefined if it has not chosen any. */
  readonly ofPlace: readonly Language[] | undefined;
  /** The choice that is saved on this device. */
  readonly saved: string | null;
  /** The browser's languages, separated by commas. */
  readonly ofBrowser: string;
}

export const listPageLanguages = (app: App, ofPlace: LanguageFacts["ofPlace"]): readonly Language[] =>
  app === "admin" ? languages : (ofPlace ?? allLanguages);

export function choosePageLanguage({ app, ofPlace, saved, ofBrowser }: LanguageFacts): Language {
  const offered = listPageLanguages(app, ofPlace);
  const own = ofPlace?.find((each) => offered.includes(each));
  const chosen = app === "kiosk" ? own : offered.find((each) => each === saved);
  return chosen ?? languageOf(ofBrowser, own, offered);
}
