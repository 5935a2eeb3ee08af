// Extra fields on jobs, as administrators define them.
import { defined } from "../../../domain/defined.ts";
import type { JobField } from "../../../domain/job-field.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { jobFieldRoutes, JobFieldView } from "../routes/job-fields.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { JobsContext } from "../service.ts";

export const jobFieldHandlers: Handlers<typeof jobFieldRoutes, JobsContext> = {
  "GET /api/v1/job-fields": ({ accounting }) => ({
    fields: accounting.ask({ name: "job-fields" }).map(fieldView),
  }),

  "PUT /api/v1/job-fields": async ({ accounting }, { body, by }) => {
    const set = await accounting.propose({ name: "set-job-fields", by, fields: body.fields });
    return isRefusal(set) ? set : { fields: set.fields.map(fieldView) };
  },
};

/** An extra field of jobs as the API shows it. */
export const fieldView = ({ name, title, required = false, choices }: JobField): JobFieldView => ({
  name,
  title,
  required,
  ...defined({ choices: choices && [...choices] }),
});
