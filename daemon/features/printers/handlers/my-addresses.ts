// A user's own addresses of queues. `daemon/features/printers/installers.ts` serves the files that set one up.
import { personalName } from "../../../domain/printing.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { myAddressRoutes } from "../routes/my-addresses.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintersContext } from "../service.ts";
import { filesAt, mostAddresses, personalUri } from "../addresses.ts";

export const myAddressHandlers: Handlers<typeof myAddressRoutes, PrintersContext> = {
  "GET /api/v1/me/addresses": ({ accounting }, { me }) => ({
    addresses: accounting
      .ask({ name: "queue-tokens", user: me.id })
      .map(({ user: _user, ...address }) => address),
  }),

  "POST /api/v1/me/addresses": async (deps, { me, body: { queue, device }, by }) => {
    const { accounting, secrets } = deps;
    if (accounting.ask({ name: "queue-tokens", user: me.id }).length >= mostAddresses)
      return refuse("too-many-addresses", { most: mostAddresses });
    const token = secrets.newToken();
    const id = secrets.tokenHash(token);
    const made = await accounting.propose({
      name: "add-queue-token",
      by,
      user: me.id,
      hash: id,
      queue,
      device,
    });
    if (isRefusal(made)) return made;
    return {
      id,
      uri: await personalUri(deps, queue, token),
      name: personalName(queue, me.login),
      ...filesAt(queue, token),
    };
  },

  "DELETE /api/v1/me/addresses/{address}": ({ accounting }, { me, params, by }) =>
    accounting.propose({ name: "remove-queue-token", by, user: me.id, hash: params.address }),
};
