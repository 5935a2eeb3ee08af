// The API handlers of the updates feature.
import { defined } from "#domain/defined.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import type { Handlers } from "#http/handler.ts";
import type { routes } from "./routes.ts";
import type { UpdatesContext } from "./service.ts";
import { toReleaseView, toRolloutView, toUpdateStateView } from "./views.ts";

export const handlers: Handlers<typeof routes, UpdatesContext> = {
  // An appliance's disk encryption: report where the key is stored, and show the recovery key until an
  // administrator has written it down.

  "GET /api/v1/box/disk": async ({ diskKey, updates }) => {
    const [key, recoveryKey] = await Promise.all([diskKey.place(), diskKey.recoveryKey()]);
    const [disks, installation] = await Promise.all([updates.innerDisks(), updates.installation()]);
    return defined({ key, recoveryKey, innerDisks: disks.length > 0 ? disks : undefined, installation });
  },

  "DELETE /api/v1/box/disk/recovery-key": async ({ diskKey, log }, { by }) => {
    await diskKey.forget();
    log.info("the recovery key of the disk is written down", { by: by.name });
    return {};
  },

  "POST /api/v1/box/disk/{id}/installation": async ({ updates }, { params }) =>
    (await updates.request({ act: "install", disk: params.id })) ?? {},

  "POST /api/v1/box/shutdown": async ({ updates }) => (await updates.request({ act: "shut-down" })) ?? {},

  // Show an appliance's update status and install an update from an uploaded file.

  "GET /api/v1/update": async ({ updates }, { language }) => {
    const [running, last] = await Promise.all([updates.running(), updates.state()]);
    return defined({
      running: running && toReleaseView(running),
      last: last && toUpdateStateView(last, language),
    });
  },

  "POST /api/v1/update": async ({ updates, log }, { document, by }) => {
    const outcome = await updates.take(document);
    if (isRefusal(outcome))
      log.warn("an update was refused", { by: by.name, why: outcome.with?.detail ?? outcome.refused });
    else log.info("an update is installed", { by: by.name, version: outcome.version });
    return isRefusal(outcome) ? outcome : toReleaseView(outcome);
  },

  // One update for all boxes.

  "GET /api/v1/update/all": (context, { language }) => toRolloutView(context, language),

  "POST /api/v1/update/all": async ({ rollouts, accounting }, { document, by }) => {
    if (!rollouts) return refuse("update-alone");
    const outcome = await rollouts.take(document, { by, accounting });
    return isRefusal(outcome) ? outcome : toReleaseView(outcome);
  },

  "PATCH /api/v1/update/all": async (context, { body, by, language }) => {
    const outcome = await context.accounting.execute({ name: "steer-rollout", by, ...body });
    return isRefusal(outcome) ? outcome : toRolloutView(context, language);
  },
};
