// Types that define a screenshot of the manual: its viewer, its address, and the steps before it is taken.
import type { Page } from "playwright-core";
import { type FullLanguage, fill, isKey, type Key } from "#words/index.ts";
import type { School } from "./school.ts";

/**
 * The viewer of a page: a screen beside a printer, a user on a phone, an administrator at a desk, a
 * signed-out visitor, or the first visitor of a new box.
 */
export type Viewer = "kiosk" | "amelie" | "administrator" | "nobody" | "new-box";

export interface PageView {
  readonly page: Page;
  /**
   * Returns the catalogue text for `key` in the screenshot's language, with its placeholders filled from
   * `values`.
   */
  readonly say: (key: Key, values?: Readonly<Record<string, string | number>>) => string;
  readonly language: FullLanguage;
}

export interface Shot {
  readonly name: string;
  readonly as: Viewer;
  /** Path to open; by default the page stays where the previous screenshot left it. */
  readonly at?: string;
  /**
   * Prepares the demo school's data for this screenshot. Runs only once, before the French and English
   * versions are taken.
   */
  readonly first?: (school: School) => Promise<unknown>;
  /** The viewer's steps before the screenshot. */
  readonly see: (view: PageView) => Promise<unknown>;
  /** The viewer's steps after the screenshot, which clean up for the next one. */
  readonly last?: (view: PageView) => Promise<unknown>;
  /** Selects the part of the page whose text is compared, if the rest depends on the machine. */
  readonly says?: (page: Page) => ReturnType<Page["locator"]>;
}

/** The manual shows a school. */
export const createTranslator =
  (language: FullLanguage): PageView["say"] =>
  (key, values = {}) => {
    const variant = `${key}@school`;
    return fill(language, isKey(variant) ? variant : key, values);
  };
