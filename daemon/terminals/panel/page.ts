// Describes a page of the terminal without scripts, and what its keys do. All its strings are plain text. Pure.
import type { Money } from "#domain/money/money.ts";
import type { Language } from "#words/index.ts";
import type { CopierWording } from "#words/printing/photocopy-sentences.ts";
import type { Touch } from "../touch.ts";
import type { Viewer } from "../viewer.ts";

export const signInViews = ["code", "login", "languages"] as const;

/** What the browser has chosen to look at. It is kept in the address, and the session knows nothing of it. */
export interface Navigation {
  readonly language?: Language | undefined;
  readonly view?: (typeof signInViews)[number] | undefined;
  /** Counted from 0. */
  readonly page?: number | undefined;
}

export interface PanelViewer extends Viewer, CopierWording, Omit<Navigation, "language"> {
  readonly place: string;
  readonly hasReader: boolean;
  readonly languages: readonly Language[];
  /** The title of a sign-in service whose passwords do not work here. */
  readonly signInService?: string | undefined;
}

export type Action =
  | Touch
  | { readonly on: "keys"; readonly keys: string }
  /** The first four send what was typed. */
  | { readonly on: "digits" | "secret" | "login" | "search" | "give-back" | "list" }
  | { readonly on: "read"; readonly message: string }
  /** Opens these documents, and prints them if they cost `total` and there is nothing to read or choose. */
  | { readonly on: "documents"; readonly jobs: readonly string[]; readonly total?: Money }
  | { readonly on: "navigate"; readonly to: Navigation };

export interface PanelKey {
  readonly label: string;
  readonly action: Action;
  /** For a key that prints: all that pressing it agrees to. The key stops working when this changes. */
  readonly terms?: unknown;
}

export interface Field {
  readonly name: "typed" | "login";
  readonly label: string;
  readonly isHidden?: true;
}

export interface DocumentRow {
  readonly title: string;
  readonly detail: string;
  readonly price: string;
  readonly key: PanelKey | undefined;
}

/** Lets a page list a sentence or key as `condition && value`. */
export type Optional<T> = T | false | undefined;

export interface PanelPage {
  readonly success?: Optional<string>;
  readonly heading?: string;
  readonly sentences?: readonly Optional<string>[];
  readonly entry?: Optional<{ readonly fields: readonly Field[]; readonly key: PanelKey }>;
  readonly documents?: readonly DocumentRow[];
  readonly choices?: readonly PanelKey[];
  /** Sets the choices at the bottom, where they keep their places whatever the length of the heading. */
  readonly isQuestion?: true;
  readonly progress?: Optional<{ readonly done: number; readonly of: number }>;
  /** The top bar, and the three places of the foot. */
  readonly title?: string;
  readonly corner?: Optional<PanelKey | string>;
  readonly left?: Optional<PanelKey>;
  readonly middle?: Optional<PanelKey | string>;
  readonly right?: Optional<PanelKey | string>;
}

export const keypadKey = (label: string, keys: string): PanelKey => ({ label, action: { on: "keys", keys } });

export const navigationKey = (label: string, to: Navigation): PanelKey => ({
  label,
  action: { on: "navigate", to },
});

export const backKey = ({ say }: PanelViewer): PanelKey => keypadKey(say("kiosk.back"), "*");

export const buildEntry = (
  { say }: PanelViewer,
  on: "digits" | "secret",
  field: Omit<Field, "name">,
): PanelPage["entry"] => ({
  fields: [{ name: "typed", ...field }],
  key: { label: say("kiosk.pad.confirm"), action: { on } },
});

const itemsOnPage = 4;

/** Returns the items of the page that the browser has chosen, and the key to the next page if there are several. */
export function paginate<T>(items: readonly T[], { say, page: wanted = 0 }: PanelViewer) {
  const pages = Math.ceil(items.length / itemsOnPage);
  const page = wanted < pages ? wanted : 0;
  const label = say("kiosk.choices.more", { page: page + 1, pages });
  return {
    shown: items.slice(page * itemsOnPage, (page + 1) * itemsOnPage),
    more: pages > 1 && navigationKey(label, { page: (page + 1) % pages }),
  };
}

export function offerChoices(keys: readonly Optional<PanelKey>[], viewer: PanelViewer): PanelPage {
  const { shown, more } = paginate(keys.filter(isKey), viewer);
  return { choices: shown, ...(more && { middle: more }) };
}

const isKey = (item: Optional<PanelKey | string>): item is PanelKey => typeof item === "object";

export function listKeys(page: PanelPage): PanelKey[] {
  const { entry, documents = [], choices = [], corner, left, middle, right } = page;
  const inBody = [entry ? entry.key : undefined, ...documents.map(({ key }) => key), ...choices];
  return [...inBody, corner, left, middle, right].filter(isKey);
}
