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
import {
  count,
  moneyOut,
  optionalFlag,
  purse,
  queryBoolean,
  sharedMark,
  version,
} from "#http/schemas/shapes.ts";
import { payerView } from "./payers.ts";
import { printTerms, somePrintTerms } from "./print-terms.ts";
import { quotaView } from "./quotas.ts";
import { rightsRow } from "./rights.ts";
import { ruleView } from "./rules.ts";

const disagreement = z.object({
  about: z.enum(settingSubjects),
  function: z.enum(printerFunctions).exactOptional(),
  winner: z.string().describe("The group whose setting applies instead, to as many people as `people` says."),
  people: z.int(),
  never: optionalFlag.describe("Set if that group says `never`."),
  freesOnlyThem: optionalFlag.describe(
    "Set if only these people would gain the right if that group said `no` instead.",
  ),
  offers: optionalFlag.describe("Set if that group's quota wins because it offers its pages."),
});

const somePeople = z.object({
  people: z.int(),
  members: z
    .array(z.object({ login: z.string(), name: z.string() }))
    .exactOptional()
    .describe("Up to 200 of them, on the card that `include` names."),
});

const recurring = z.object({ amount: moneyOut, span: z.enum(spans) });

const details = z.array(
  z.object({
    about: z
      .enum(detailKinds)
      .describe(
        "A `share` of the paying budget, a regular `gift` of credit, or a budget that may be chosen instead.",
      ),
    amount: moneyOut
      .exactOptional()
      .describe("Amount, span and title are absent where many values are gathered."),
    span: z.enum(spans).exactOptional(),
    title: z.string().exactOptional(),
    people: z.int().exactOptional().describe("Absent if it holds for all."),
  }),
);

const exception = somePeople.extend({
  about: z.enum(termTopics),
  terms: somePrintTerms
    .exactOptional()
    .describe("What holds for them instead. Absent where rarer cases are gathered."),
  laterFrom: z.iso.date().exactOptional().describe("Set if they keep their former quota until this day."),
  details: details.describe("What holds for them besides their payer."),
  isToldBelow: z.boolean().describe("True if the cards of the groups inside this one say it."),
});

const loss = somePeople.extend({
  about: z.enum(settingSubjects),
  function: z.enum(printerFunctions).exactOptional(),
  price: z.string().exactOptional(),
  by: z
    .enum(winnerKinds)
    .describe("What wins for most of them. `winner` is its title if it is a group or a budget."),
  winner: z.string().exactOptional(),
  isPartial: z
    .boolean()
    .describe("True if the setting still holds for them at some printer, or in some unit."),
});

const card = z.object({
  name: z.string().describe("`*` for everybody."),
  shared: sharedMark,
  title: z.string(),
  depth: z.int().describe("0 for a group that is in no other."),
  parents: z.array(z.string()),
  people: z.int(),
  openPrinters: z
    .int()
    .describe(
      "The number of printers at which somebody who is only in this group, and those around it, may print.",
    ),
  quota: quotaView.exactOptional(),
  payer: payerView.exactOptional(),
  gift: recurring
    .extend({ group: z.string(), adds: z.boolean() })
    .exactOptional()
    .describe(
      "The credit that it is set to give each member regularly. With `adds`, the rest is kept for the year.",
    ),
  departments: z
    .array(z.object({ name: z.string(), people: z.int() }))
    .describe("The number of its people in each department."),
  budgetUsers: z
    .array(z.object({ purse: z.string(), people: z.int() }))
    .describe("The number of its people for whom each budget pays, or who may choose it."),
  purses: z.array(purse).describe("The purses that pay for its people, whatever setting chose them."),
  rights: rightsRow.exactOptional(),
  rules: z.array(z.string()).describe("The ids of the rules that are on and name it."),
  shares: z
    .array(z.object({ price: z.string(), permille: z.int() }))
    .describe("Its share of the price in each profile that has one."),
  disagreements: z
    .array(disagreement)
    .describe("Where its settings lose to another group's: the ten that concern the most people."),
  disagreementCount: z.int(),
  obstacle: z.enum(obstacles).exactOptional().describe("Why none of its people can print."),
  isUnpaid: optionalFlag.describe("Set if its people prepay, and none has enough credit for a page."),
  terms: printTerms.describe(
    "The payer, quotas and printers that apply to most of its people, or would apply to its first member.",
  ),
  details: details.describe("What holds besides the payer, for the people whose payer it is."),
  permitted: z
    .array(z.enum(printerFunctions))
    .describe("The functions that rights refuse on the card above, and allow here."),
  forbidden: z
    .array(z.enum(printerFunctions))
    .describe(
      "The functions that other groups refuse to all its people, where the card above does not say so.",
    ),
  prepays: z
    .boolean()
    .describe(
      "True if its people are set to pay from their credit, by this group or else by the groups of most of them.",
    ),
  excepted: z
    .int()
    .describe(
      "The number of people in the exceptions that the cards of the groups inside this one do not show.",
    ),
  inherits: z
    .array(z.enum(termTopics))
    .describe(
      "The topics of `terms` on which the card above says the same: its first parent's, or else everybody's.",
    ),
  exceptions: z.array(exception).describe("Its people for whom `terms` do not hold."),
  caveats: z
    .array(z.enum(caveats))
    .describe(
      "Why some jobs may be decided differently: opening hours, or print rules. Empty if its parent's card has them.",
    ),
  alike: z
    .array(z.string())
    .exactOptional()
    .describe(
      "With `alike=false`: the titles of the groups that are left out because their cards say the same.",
    ),
  losses: z.array(loss).describe("Its settings that have no effect for some or all of its people."),
});

const budgets = z.array(
  z.object({
    kind: z.enum(budgetKinds),
    name: z.string(),
    title: z.string(),
    purse,
    unlimited: z.boolean().describe("True if it goes on paying when it is empty."),
    groups: z
      .array(z.string())
      .exactOptional()
      .describe("The groups of its unit that it pays for. Absent if it pays for everybody there."),
    share: recurring.exactOptional().describe("The most that one member may spend in a period."),
    warns: z.boolean().describe("True if it has a head who is warned before it ends."),
    version,
  }),
);

const overviewQuery = z.strictObject({
  search: z.string().max(100).exactOptional(),
  warned: queryBoolean.exactOptional().describe("Finds only the groups with a warning."),
  plain: queryBoolean
    .exactOptional()
    .describe("With `false`, leaves out the groups that differ in nothing from the card above."),
  alike: queryBoolean
    .exactOptional()
    .describe("With `false`, groups that are in the same group and have the same settings share one card."),
  limit: z.coerce.number().int().min(0).max(1_000_000).exactOptional(),
  include: z
    .string()
    .max(1000)
    .exactOptional()
    .describe("A group whose card is wanted whatever the other parameters say."),
});
export type OverviewQuery = z.output<typeof overviewQuery>;

const outline = z.object({
  groups: z
    .array(
      card.pick({ name: true, title: true, openPrinters: true, rules: true, payer: true, prepays: true }),
    )
    .describe("Every group, then everybody."),
  found: z.int().describe("The number of groups that match `search` and `warned`."),
  folded: z.int().describe("The number of groups that `plain` left out."),
  warned: z.int().describe("The number of groups with a warning."),
  disputes: z
    .array(z.object({ group: z.string(), function: z.enum(printerFunctions) }))
    .describe("The rights on which a returned card disagrees with any group, whichever wins."),
});

const overview = z
  .object({
    cards: z
      .array(card)
      .describe(
        "A card for each group, after that of the first group that it is in, the largest first. Everybody's is always there, and comes last.",
      ),
    outline: outline
      .exactOptional()
      .describe("Describes the whole list. Set if the request has a parameter."),
    rules: z.array(ruleView),
    prices: z
      .array(
        z.object({
          name: z.string(),
          mono: moneyOut,
          color: moneyOut,
          groups: z.record(z.string(), z.int()),
          version,
        }),
      )
      .describe("The profiles that printers use or that give a group a share."),
    printers: z.array(z.object({ name: z.string(), title: z.string(), groups: z.array(z.string()) })),
    budgets,
  })
  .meta({ id: "GroupOverview" });
export type OverviewView = z.output<typeof overview>;

const exceptionsQuery = z.strictObject({
  search: z.string().max(100).exactOptional(),
  limit: count(1000).default(50),
  budgets: queryBoolean.exactOptional().describe("With `false`, the answer's `budgets` is empty."),
});
export type ExceptionsQuery = z.output<typeof exceptionsQuery>;

const exceptions = z
  .object({
    people: z
      .array(
        z.object({
          login: z.string(),
          name: z.string(),
          quota: quotaView.exactOptional(),
          payer: payerView.exactOptional(),
        }),
      )
      .describe("The first of those that the search finds, by name."),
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
    permission: "people.see",
    query: overviewQuery,
    answer: overview,
  },
  "GET /api/v1/limits/exceptions": {
    summary: {
      en: "The people whose own quota or payer replaces those of their groups",
      fr: "Les personnes dont le quota ou le payeur remplace ceux de leurs groupes",
    },
    permission: "people.see",
    query: exceptionsQuery,
    answer: exceptions,
  },
});
