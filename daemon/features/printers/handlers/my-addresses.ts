// Handlers for a user's personal queue addresses. `daemon/features/printers/installers.ts` serves the files
// that install such an address on a device.

import type { Handlers } from "../../../http/handler.ts";
import { addPersonalAddress } from "../addresses.ts";
import type { myAddressRoutes } from "../routes/my-addresses.ts";
import type { PrintersContext } from "../service.ts";

export const myAddressHandlers: Handlers<typeof myAddressRoutes, PrintersContext> = {
  "GET /api/v1/me/addresses": ({ accounting }, { me }) => ({
    addresses: accounting
      .query({ name: "queue-tokens", user: me.id })
      .map(({ user: _user, ...address }) => address),
  }),

  "POST /api/v1/me/addresses": (context, { me, body, by }) => addPersonalAddress(context, me, body, by),

  "DELETE /api/v1/me/addresses/{address}": ({ accounting }, { me, params, by }) =>
    accounting.execute({ name: "remove-queue-token", by, user: me.id, hash: params.address }),
};
