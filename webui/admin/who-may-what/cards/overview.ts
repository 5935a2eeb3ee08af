// The overview that the cards of groups show, and the types of its parts.
import { createContext, useContext } from "react";
import type { OverviewView } from "#features/who-may-what/routes/overview.ts";
import { foldForSearch } from "#words/index.ts";
import type { PrinterFunction } from "../ticks.ts";

export type Card = OverviewView["cards"][number];
export type Disagreement = Card["disagreements"][number];
export type Budget = OverviewView["budgets"][number];
export type Pays = NonNullable<Card["payer"]>["pays"];

export interface CardProps {
  readonly card: Card;
}

/** A group, or with `kind` a person, with the settings that both can have. A person's `name` is their login. */
export interface Owner extends Pick<Card, "name" | "title" | "quota" | "payer"> {
  readonly kind?: "user";
}

/** The name of the last card, and of the rights of people who have none from a group. */
export const everybody = "*";

type Outline = NonNullable<OverviewView["outline"]>;

export interface Overview extends OverviewView, Outline {
  /** Finds any group, even one whose card is not shown. */
  readonly groupOf: (group: string) => Outline["groups"][number] | undefined;
  /** Finds a card that is shown, whatever the capitals and accents of the name. */
  readonly cardOf: (group: string) => Card | undefined;
  /** Whether a group disagrees with another on a right, whichever wins. */
  readonly isDisputed: (group: string, right: PrinterFunction) => boolean;
}

export function indexOverview(view: OverviewView): Overview {
  const cards = new Map(view.cards.map((card) => [foldForSearch(card.name), card]));
  const { outline } = view;
  if (!outline) throw new Error("the overview has no outline");
  const groups = new Map(outline.groups.map((group) => [foldForSearch(group.name), group]));
  const disputed = new Set(outline.disputes.map((each) => `${each.function} ${each.group}`));
  return {
    ...view,
    ...outline,
    groupOf: (group) => groups.get(foldForSearch(group)),
    cardOf: (group) => cards.get(foldForSearch(group)),
    isDisputed: (group, right) => disputed.has(`${right} ${group}`),
  };
}

export const OverviewContext = createContext<Overview | undefined>(undefined);

export function useOverview(): Overview {
  const overview = useContext(OverviewContext);
  if (!overview) throw new Error("no overview around");
  return overview;
}

export const isToldAbove = ({ inherits }: Card, about: Card["inherits"][number]): boolean =>
  inherits.includes(about);

/** Lists the budgets that pay for a group's people, or that are set to. */
export function listBudgetsOf({ budgets }: Overview, { purses, payer }: Card): readonly Budget[] {
  const paying = new Set<string | undefined>([payer?.pays, ...purses]);
  return budgets.filter(({ purse }) => paying.has(purse));
}
