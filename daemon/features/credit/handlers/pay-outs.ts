// Pay-outs: the credit that people who left get back.
import { bookForEach } from "../bulk-booking.ts";
import type { Handlers } from "../../../http/handler.ts";
import { sumOf } from "../../../http/approvals/act-size.ts";
import { listPayOuts } from "../leavers.ts";
import type { payOutRoutes } from "../routes/pay-outs.ts";

export const payOutHandlers: Handlers<typeof payOutRoutes> = {
  "GET /api/v1/pay-outs": (deps) => listPayOuts(deps),

  "POST /api/v1/pay-outs": {
    amount: (_, { body }) => sumOf(body.people.map(({ amount }) => amount)),
    handle: async (deps, { body: { people, reference }, by, id, language }) => {
      const { count, ...result } = await bookForEach(deps, { id, people, language }, (booking) =>
        deps.accounting.execute({ name: "pay-out", by, ...booking, reason: reference }),
      );
      return { paid: count, ...result };
    },
  },
};
