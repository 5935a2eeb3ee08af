// Encryption of an appliance's disk: where its key is, and the recovery key until it is written down.
import { defined } from "../../../domain/defined.ts";
import type { diskRoutes } from "../routes/disk.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { SystemContext } from "../service.ts";

export const diskHandlers: Handlers<typeof diskRoutes, SystemContext> = {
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
