// Handlers that preview and start a new school year.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { measureSchoolYear } from "../approval-size.ts";
import { toYearChoices } from "../year-choices.ts";
import { buildImportPreview, describeImportResult } from "../import-view.ts";
import type { schoolYearRoutes } from "../routes/school-year.ts";
import type { ListsContext } from "../service.ts";

const maxNamedLeavers = 100;

export const schoolYearHandlers: Handlers<typeof schoolYearRoutes, ListsContext> = {
  "POST /api/v1/school-year/preview": async (context, { document, query, language }) => {
    const choices = toYearChoices(query, language);
    const preview = isRefusal(choices) ? choices : await context.schoolYear.preview(document, choices);
    if (isRefusal(preview)) return preview;
    const { leavers, granted, before, after } = preview;
    const leaving = leavers.slice(0, maxNamedLeavers).map(({ login, name }) => ({ login, name }));
    return {
      ...buildImportPreview(context, preview, language),
      leavers: leavers.length,
      leaving,
      granted,
      before,
      after,
    };
  },

  "POST /api/v1/school-year": {
    measure: async (context, { document, query, language }) => {
      const choices = toYearChoices(query, language);
      const preview = isRefusal(choices) ? choices : await context.schoolYear.preview(document, choices);
      return isRefusal(preview) ? undefined : measureSchoolYear(context, preview);
    },
    handle: async (context, { document, query, by, language }) => {
      const choices = toYearChoices(query, language);
      const result = isRefusal(choices) ? choices : await context.schoolYear.run(document, by, choices);
      return isRefusal(result) ? result : describeImportResult(context, result, language);
    },
  },
};
