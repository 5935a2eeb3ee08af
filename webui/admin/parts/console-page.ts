// What a folder's `pages.tsx` declares about each of its pages.
import type { ComponentType } from "react";
import type { Key } from "../../../daemon/words/index.ts";
import type { HelpAddress } from "../../help/chapters.ts";
import type { Permission } from "./permissions.tsx";

type TitleKey = Extract<Key, `admin.page.${string}`>;
export type MenuKey = Extract<Key, `menu.${string}`>;

/** A page that shows one record of a list, such as a user. It is not in the menu. */
export interface RecordPage {
  /** The page's path. That of a record page ends in a parameter, as in `/admin/accounts/:login`. */
  readonly at: string;
  /** Any one of these permissions gives access to the page. */
  readonly permissions: readonly Permission[];
  /** Where the help button opens the manual. */
  readonly help: HelpAddress;
  readonly Page: ComponentType;
}

/** A page of the menu. */
export interface ConsolePage extends RecordPage {
  /** The name by which the search finds the page. */
  readonly title: TitleKey;
  /** The name of its menu entry or tab: the title, or a shorter one. */
  readonly label: TitleKey | MenuKey;
  /** The findings of the box that an administrator fixes on this page. */
  readonly fixes: readonly PageFix[];
}

/** An entry of the menu. Several pages are shown as tabs. */
export interface MenuEntry {
  readonly key: TitleKey | MenuKey;
  readonly pages: readonly ConsolePage[];
}

/** The button that the home page shows beside a finding. */
export interface FixLink {
  readonly at: string;
  readonly label: Extract<Key, `admin.fix.${string}`>;
}

interface PageFix {
  /** The codes of the findings, or a pattern for a family of them. */
  readonly codes: readonly (string | RegExp)[];
  readonly label: FixLink["label"];
  /** Builds the address from the finding's subject. Without it, the button leads to the page itself. */
  readonly at?: (subject: string) => string;
}
