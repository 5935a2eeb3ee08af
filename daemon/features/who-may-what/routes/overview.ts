// The overview of who may do what: for each group its settings, and what they come to for its people.
import { z } from "zod";
import { spans } from "#domain/calendar.ts";
import { printerFunctions } from "#domain/limits/access-right.ts";
import {
  caveats,
  detailKinds,
  obstacles,
  settingSubjects,
  termTopics,
  winnerKinds,
} from "#domain/limits/print-terms.ts";
import { budgetKinds } from "#domain/limits/purse.ts";
import { defineRoutes } from "#http/route.ts";
import { count, moneyOut, purse, queryBoolean, sharedMark, version } from "#http/schemas/shapes.ts";
import { payerView } from "./payers.ts";
import { printTerms, somePrintTerms } from "./print-terms.ts";
import { quotaView } from "./quotas.ts";
import { rightsRow } from "./rights.ts";
import { ruleView } from "./rules.ts";

const disagreement = z.object({
  about: z.enum(settingSubjects),
  function: z.enum(printerFunctions).exactOptional(),
  /** The group whose setting applies instead, and to how many people. */
  winner: z.string(),
  people: z.int(),
  /** Set if that group says `never`. */
  never: z.literal(true).exactOptional(),
  /** Set if only these people would gain the right if that group said `no` instead. */
  freesOnlyThem: z.literal(true).exactOptional(),
  /** Set if that group's quota wins because it offers its pages. */
  offers: z.literal(true).exactOptional(),
});

const somePeople = z.object({
  people: z.int(),
  /** Up to 200 of them, on the card that `include` names. */
  members: z.array(z.object({ login: z.string(), name: z.string() })).exactOptional(),
});

const recurring = z.object({ amount: moneyOut, span: z.enum(spans) });

const details = z.array(
  z.object({
    /** A `share` of the paying budget, a regular `gift` of credit, or a budget that may be chosen instead. */
    about: z.enum(detailKinds),
    /** Amount, span and title are absent where many values are gathered. */
    amount: moneyOut.exactOptional(),
    span: z.enum(spans).exactOptional(),
    title: z.string().exactOptional(),
    /** Absent if it holds for all. */
    people: z.int().exactOptional(),
  }),
);

const exception = somePeople.extend({
  about: z.enum(termTopics),
  /** What holds for them instead. Absent where rarer cases are gathered. */
  terms: somePrintTerms.exactOptional(),
  /** Set if they keep their former quota until this day. */
  laterFrom: z.iso.date().exactOptional(),
  /** What holds for them besides their payer. */
  details,
  /** True if the cards of the groups inside this one say it. */
  isToldBelow: z.boolean(),
});

const loss = somePeople.extend({
  about: z.enum(settingSubjects),
  function: z.enum(printerFunctions).exactOptional(),
  price: z.string().exactOptional(),
  /** What wins for most of them, with its title if it is a group or a budget. */
  by: z.enum(winnerKinds),
  winner: z.string().exactOptional(),
  /** True if the setting still holds for them at some printer, or in some unit. */
  isPartial: z.boolean(),
});

const card = z.object({
  /** `*` for everybody. */
  name: z.string(),
  shared: sharedMark,
  title: z.string(),
  /** 0 for a group that is in no other. */
  depth: z.int(),
  parents: z.array(z.string()),
  people: z.int(),
  /** The number of printers at which somebody who is only in this group, and those around it, may print. */
  openPrinters: z.int(),
  quota: quotaView.exactOptional(),
  payer: payerView.exactOptional(),
  /** The credit that it is set to give each member regularly. With `adds`, the rest is kept for the year. */
  gift: recurring.extend({ group: z.string(), adds: z.boolean() }).exactOptional(),
  /** The number of its people in each department. */
  departments: z.array(z.object({ name: z.string(), people: z.int() })),
  /** The number of its people for whom each budget pays, or who may choose it. */
  budgetUsers: z.array(z.object({ purse: z.string(), people: z.int() })),
  /** The purses that pay for its people, whatever setting chose them. */
  purses: z.array(purse),
  rights: rightsRow.exactOptional(),
  /** The ids of the rules that are on and name it. */
  rules: z.array(z.string()),
  /** Its share of the price in each profile that has one. */
  shares: z.array(z.object({ price: z.string(), permille: z.int() })),
  /** Where its settings lose to another group's: the ten that concern the most people, and their number. */
  disagreements: z.array(disagreement),
  disagreementCount: z.int(),
  /** Why none of its people can print. */
  obstacle: z.enum(obstacles).exactOptional(),
  /** Set if its people prepay, and none has enough credit for a page. */
  isUnpaid: z.literal(true).exactOptional(),
  /** What sample jobs come to for most of its people, or would for the first. */
  terms: printTerms,
  /** What holds besides the payer, for the people whose payer it is. */
  details,
  /** The functions that rights refuse on the card above, and allow here. */
  permitted: z.array(z.enum(printerFunctions)),
  /** The functions that other groups refuse to all its people, where the card above does not say so. */
  forbidden: z.array(z.enum(printerFunctions)),
  /** True if it is set to pay from its credit, or else if the groups of most of its people are. */
  prepays: z.boolean(),
  /** The number of people in the exceptions that no card below tells. */
  excepted: z.int(),
  /** The topics of `terms` on which the card above says the same: its first parent's, or else everybody's. */
  inherits: z.array(z.enum(termTopics)),
  /** Its people for whom `terms` do not hold. */
  exceptions: z.array(exception),
  /** Why some jobs may be decided differently: opening hours, or print rules. Empty if its parent's card has them. */
  caveats: z.array(z.enum(caveats)),
  /** Its settings that have no effect for some or all of its people. */
  losses: z.array(loss),
});

const budgets = z.array(
  z.object({
    kind: z.enum(budgetKinds),
    name: z.string(),
    title: z.string(),
    purse,
    /** True if it goes on paying when it is empty. */
    unlimited: z.boolean(),
    /** The groups of its unit that it pays for. Absent if it pays for everybody there. */
    groups: z.array(z.string()).exactOptional(),
    /** The most that one member may spend in a period. */
    share: recurring.exactOptional(),
    /** True if it has a head who is warned before it ends. */
    warns: z.boolean(),
    version,
  }),
);

/** Without any parameter, the answer has every card. It always has everybody's. */
const overviewQuery = z.strictObject({
  search: z.string().max(100).exactOptional(),
  /** Finds only the groups with a warning. */
  warned: queryBoolean.exactOptional(),
  /** With `false`, leaves out the groups that differ in nothing from the card above. */
  plain: queryBoolean.exactOptional(),
  limit: z.coerce.number().int().min(0).max(1_000_000).exactOptional(),
  /** A group whose card is wanted whatever the other parameters say. */
  include: z.string().max(1000).exactOptional(),
});
export type OverviewQuery = z.output<typeof overviewQuery>;

const outline = z.object({
  /** Every group, then everybody. */
  groups: z.array(card.pick({ name: true, title: true, openPrinters: true, rules: true })),
  /** The number of groups that match `search` and `warned`. */
  found: z.int(),
  /** The number of groups that `plain` left out. */
  folded: z.int(),
  /** The number of groups with a warning. */
  warned: z.int(),
  /** The rights on which a returned card disagrees with any group, whichever wins. */
  disputes: z.array(z.object({ group: z.string(), function: z.enum(printerFunctions) })),
});

const overview = z
  .object({
    /** Each group after the first group that it is in. Everybody comes last. */
    cards: z.array(card),
    /** Describes the whole list. Set if the request has a parameter. */
    outline: outline.exactOptional(),
    rules: z.array(ruleView),
    /** The profiles that printers use or that give a group a share. */
    prices: z.array(
      z.object({
        name: z.string(),
        mono: moneyOut,
        color: moneyOut,
        groups: z.record(z.string(), z.int()),
        version,
      }),
    ),
    printers: z.array(z.object({ name: z.string(), title: z.string(), groups: z.array(z.string()) })),
    budgets,
  })
  .meta({ id: "GroupOverview" });
export type OverviewView = z.output<typeof overview>;

const exceptionsQuery = z.strictObject({
  search: z.string().max(100).exactOptional(),
  limit: count(1000).default(50),
  /** With `false`, the answer's `budgets` is empty. */
  budgets: queryBoolean.exactOptional(),
});
export type ExceptionsQuery = z.output<typeof exceptionsQuery>;

const exceptions = z
  .object({
    /** The first of those that the search finds, by name. */
    people: z.array(
      z.object({
        login: z.string(),
        name: z.string(),
        quota: quotaView.exactOptional(),
        payer: payerView.exactOptional(),
      }),
    ),
    total: z.int(),
    budgets,
  })
  .meta({ id: "LimitExceptions" });
export type ExceptionsView = z.output<typeof exceptions>;

export const overviewRoutes = defineRoutes("people", {
  "GET /api/v1/limits/overview": {
    summary: {
      en: "Each group with its payer, quota, rights, rules and prices, where groups disagree, and who cannot print",
      fr: "Chaque groupe avec son payeur, son quota, ses droits, ses règles et ses prix, les désaccords, et qui ne peut pas imprimer",
    },
    who: "operator",
    permission: "people.see",
    query: overviewQuery,
    answer: overview,
  },
  "GET /api/v1/limits/exceptions": {
    summary: {
      en: "The people whose own quota or payer replaces those of their groups",
      fr: "Les personnes dont le quota ou le payeur remplace ceux de leurs groupes",
    },
    who: "operator",
    permission: "people.see",
    query: exceptionsQuery,
    answer: exceptions,
  },
});
