// Handlers for printing a user's files from the site's cloud storage. The user's cloud password is never
// entered on the box.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { buildMyJobView } from "../my-job-view.ts";
import type { myCloudRoutes } from "../routes/my-clouds.ts";
import type { JobsContext } from "../service.ts";
import { chooseUploadQueue } from "../upload-rules.ts";

export const myCloudHandlers: Handlers<typeof myCloudRoutes, JobsContext> = {
  "GET /api/v1/me/clouds": ({ clouds }, { me }) => ({
    clouds: clouds.of(me.id).map(({ kind, address, access }) => ({
      kind,
      address,
      ...defined({ login: access?.login, since: access?.since }),
    })),
  }),

  "POST /api/v1/me/clouds/{cloud}/sign-in": ({ clouds }, { me, params }) => clouds.begin(me.id, params.cloud),

  "POST /api/v1/me/clouds/{cloud}/permission": async ({ clouds }, { me, body, by }) => {
    const isGranted = await clouds.finish(me.id, body.ticket, by);
    return isRefusal(isGranted) ? isGranted : { given: isGranted };
  },

  "DELETE /api/v1/me/clouds/{cloud}/permission": async ({ clouds }, { me, params, by }) =>
    (await clouds.end(me.id, params.cloud, by)) ?? { done: true },

  "POST /api/v1/me/clouds/{cloud}/folder": async ({ clouds }, { me, params, body, language }) => {
    const files = await clouds.list(me.id, params.cloud, body.path);
    if (isRefusal(files)) return files;
    const { compare } = new Intl.Collator(language, { numeric: true });
    return {
      files: files
        .toSorted((a, b) => Number(b.isFolder) - Number(a.isFolder) || compare(a.name, b.name))
        .map(({ name, isFolder, bytes }) => ({ name, folder: isFolder, ...defined({ bytes }) })),
    };
  },

  "POST /api/v1/me/clouds/{cloud}/documents": async (context, { me, params, body, browser, language }) => {
    const queue = chooseUploadQueue(context, me, body.queue);
    if (!queue) return refuse("no-such-thing", { kind: "queue", name: body.queue ?? "" });
    const file = await context.clouds.read(me.id, params.cloud, body.path);
    if (isRefusal(file)) return file;
    try {
      const title = (body.path.at(-1) ?? "").replace(/(?<=.)\.[^.]{1,8}$/, "");
      const job = await context.upload({
        user: me,
        queue,
        title,
        address: browser.address,
        document: file.document,
        declared: file.type,
      });
      return isRefusal(job) ? job : buildMyJobView(context, job, language, context.printers.conditions());
    } finally {
      file.close();
    }
  },
};
