// A new school year, for the console and the command line.
import { defined } from "../../../domain/defined.ts";
import { money } from "../../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { YearChoices } from "../import/school-year.ts";
import { type Language, say } from "../../../words/index.ts";
import type { schoolYearRoutes, SchoolYearQuery } from "../routes/school-year.ts";
import type { Handlers } from "../../../http/handler.ts";
import { previewOf, told } from "./imports.ts";
import type { DirectoriesContext } from "../service.ts";
import { raisedCredit } from "../../../http/approvals/act-size.ts";

const mostNamed = 100;

export const schoolYearHandlers: Handlers<typeof schoolYearRoutes, DirectoriesContext> = {
  "POST /api/v1/school-year/preview": async ({ schoolYear }, { document, query, language }) => {
    const choices = yearChoices(query, language);
    const read = isRefusal(choices) ? choices : await schoolYear.preview(document, choices);
    if (isRefusal(read)) return read;
    const { leavers, granted, before, after } = read;
    const leaving = leavers.slice(0, mostNamed).map(({ login, name }) => ({ login, name }));
    return { ...previewOf(read, language), leavers: leavers.length, leaving, granted, before, after };
  },

  "POST /api/v1/school-year": {
    measure: async ({ schoolYear }, { document, query, language }) => {
      const choices = yearChoices(query, language);
      const read = isRefusal(choices) ? choices : await schoolYear.preview(document, choices);
      if (isRefusal(read)) return undefined;
      const { plan, leavers, before, after } = read;
      const people = plan.added.length + plan.changed.length + leavers.length;
      return { kind: "school-year", people, ...raisedCredit({ before: before.credit, after: after.credit }) };
    },
    handle: async ({ schoolYear }, { document, query, by, language }) => {
      const choices = yearChoices(query, language);
      const begun = isRefusal(choices) ? choices : await schoolYear.run(document, by, choices);
      return isRefusal(begun)
        ? begun
        : { ...begun, refused: begun.refused.map((row) => told(language, row)) };
    },
  },
};

/** Refuses credit without its last day. */
export function yearChoices(query: SchoolYearQuery, language: Language): YearChoices | Refusal {
  const { columns: fields, from, group, leave: leaveAt, amount, until, pages, span } = query;
  if (amount !== undefined && until === undefined)
    return refuse("bad-input", { field: "until", detail: "credit-end" });
  return {
    fields,
    from,
    group,
    reason: say(language, "year.reason"),
    ...defined({ leaveAt }),
    ...(amount === undefined || until === undefined ? {} : { grant: { amount: money(amount), until } }),
    ...(pages === undefined ? {} : { quota: { pages, span } }),
  };
}
