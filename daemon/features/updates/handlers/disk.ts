// Handlers for an appliance's disk encryption. They report where the key is stored, and show the recovery key
// until an administrator has written it down.
import { defined } from "../../../domain/defined.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { diskRoutes } from "../routes/disk.ts";
import type { UpdatesContext } from "../service.ts";

export const diskHandlers: Handlers<typeof diskRoutes, UpdatesContext> = {
  "GET /api/v1/box/disk": async ({ diskKey }) => {
    const [key, recoveryKey] = await Promise.all([diskKey.place(), diskKey.recoveryKey()]);
    return defined({ key, recoveryKey });
  },

  "DELETE /api/v1/box/disk/recovery-key": async ({ diskKey, log }, { by }) => {
    await diskKey.forget();
    log.info("the recovery key of the disk is written down", { by: by.name });
    return {};
  },
};
