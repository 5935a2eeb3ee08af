// Handlers for the custom fields that administrators define for jobs.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { toJobFieldView } from "../job-view.ts";
import type { jobFieldRoutes } from "../routes/job-fields.ts";

export const jobFieldHandlers: Handlers<typeof jobFieldRoutes> = {
  "GET /api/v1/job-fields": ({ accounting }) => ({
    fields: accounting.query({ name: "job-fields" }).map(toJobFieldView),
  }),

  "PUT /api/v1/job-fields": async ({ accounting }, { body, by }) => {
    const set = await accounting.execute({ name: "set-job-fields", by, fields: body.fields });
    return isRefusal(set) ? set : { fields: set.fields.map(toJobFieldView) };
  },
};
