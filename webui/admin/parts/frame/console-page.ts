// Types for the description of a console page, which each folder gives in its `pages.tsx`.
import type { ComponentType } from "react";
import type { ServiceName } from "#features/diagnosis/routes/services.ts";
import type { HelpAddress } from "#help/chapters.ts";
import type { FindingSet } from "#words/finding-codes.ts";
import type { Key } from "#words/index.ts";
import type { TabTopic } from "#words/place-kinds.ts";
import type { Permission } from "../permissions.tsx";

type TitleKey = Extract<Key, `admin.page.${string}`>;
export type MenuKey = Extract<Key, `menu.${string}`>;

/** A detail page for one item of a list, such as one user. It is not in the menu. */
export interface RecordPage {
  /** The page's path. That of a record page ends in a parameter, as in `/admin/accounts/:login`. */
  readonly at: string;
  /** Any one of these permissions gives access to the page. */
  readonly permissions: readonly Permission[];
  /** Where the help button opens the manual. */
  readonly help: HelpAddress;
  readonly title?: TitleKey;
  readonly Page: ComponentType;
}

/** A page of the menu. */
export interface ConsolePage extends RecordPage {
  /** The name by which the search finds the page. */
  readonly title: TitleKey;
  /** The label of the page's segment, if it is shorter than the title. */
  readonly label?: TitleKey | MenuKey;
  /** The problems that the box reports (findings) that an administrator fixes on this page. */
  readonly fixes?: readonly PageFix[];
  /** The page has no tab while this service is off. Its address still opens it. */
  readonly service?: ServiceName;
  /** The permission that sets the service up, if it is not `settings.change`. */
  readonly setUpWith?: Permission;
}

/** A tab under an entry of the main menu. */
export interface MenuTab {
  readonly key: TitleKey | MenuKey;
  /** Set if some kinds of place do without this tab. */
  readonly topic?: TabTopic;
  /** The tab opens the first. If there are several, the frame offers them below the tabs. */
  readonly segments: readonly ConsolePage[];
  /** Further pages, to which the tab's own page has links. */
  readonly linked?: readonly ConsolePage[];
}

/**
 * The button that the home page shows beside a reported problem. It leads to the page where the problem is
 * fixed.
 */
export interface FixLink {
  readonly at: string;
  readonly label: Extract<Key, `admin.fix.${string}`>;
  /** Any one of these permissions opens the page. */
  readonly permissions: readonly Permission[];
}

interface PageFix {
  readonly codes: FindingSet;
  readonly label: FixLink["label"];
  /**
   * Builds the button's URL from the subject of the problem, such as a user's login. If omitted, the button
   * leads to the page itself.
   */
  readonly at?: (subject: string) => string;
}
