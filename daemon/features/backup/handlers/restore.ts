// Restores from the console. The administrator confirms it twice: by the name of the box, and by their password.
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { restoreRoutes } from "../routes/restore.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { BackupContext } from "../service.ts";

export const restoreHandlers: Handlers<typeof restoreRoutes, BackupContext> = {
  "GET /api/v1/restore": async ({ restores }) => {
    const brought = await restores.findUploaded();
    return {
      ...defined({ brought, failure: restores.failure }),
    };
  },

  "POST /api/v1/restore": async ({ restores, log }, { document, passphrase, by }) => {
    const taken = await restores.upload(document, passphrase);
    if (isRefusal(taken))
      log.warn("a backup that was brought cannot be restored", {
        by: by.name,
        why: taken.with?.["detail"] ?? taken.refused,
      });
    else log.info("a backup was brought", { by: by.name, madeAt: taken.madeAt, bytes: taken.bytes });
    return taken;
  },

  "DELETE /api/v1/restore": async ({ restores }) => {
    const refused = await restores.discard();
    return isRefusal(refused) ? refused : { done: true };
  },

  "POST /api/v1/restore/start": async (deps, { body, by, me, browser }) => {
    // Wrong passwords count like those of a sign-in. The token and the socket have none to show.
    if (me !== undefined) {
      const proved = await deps.signIn.byPassword(me.login, body.password ?? "", browser.address);
      if (isRefusal(proved)) return proved;
    }
    const { startedAt } = deps;
    const refused = await deps.restores.begin({ id: body.id, name: body.name, by });
    if (isRefusal(refused)) return refused;
    deps.log.warn("a restore was asked for", { by: by.name });
    return { startedAt };
  },
};
