// A new school year, for the console and the command line.
import { isRefusal } from "../../../domain/refusal.ts";
import type { schoolYearRoutes } from "../routes/school-year.ts";
import type { Handlers } from "../../../http/handler.ts";
import { previewOf, told } from "../import-view.ts";
import type { DirectoriesContext } from "../service.ts";
import { raisedCredit } from "../../../http/approvals/act-size.ts";
import { yearChoices } from "../import/year-choices.ts";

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
