// Makes accounts for guests.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { addGuest } from "../guests.ts";
import { say } from "../../../words/index.ts";
import { pageAddress } from "../../../runtime/addresses.ts";
import type { guestRoutes } from "../routes/guests.ts";
import type { Handlers } from "../../../http/handler.ts";
import { userView } from "../user-view.ts";
import type { PeopleContext } from "../service.ts";
import { creditSize } from "../../../http/approvals/act-size.ts";

export const guestHandlers: Handlers<typeof guestRoutes, PeopleContext> = {
  "POST /api/v1/guests": {
    measure: (_, { body }) => (body.credit === undefined ? undefined : creditSize(body.credit)),
    handle: async (deps, { body, by }) => {
      const { name, credit, ...profile } = body;
      if (body.endsAt <= deps.clock.now()) return refuse("bad-input", { field: "endsAt", detail: "past" });
      if (credit !== undefined && credit < 0)
        return refuse("bad-input", { field: "credit", detail: "too-small", n: 0 });
      const wish = {
        ...profile,
        word: say(deps.config.language, "guest.login"),
        reason: say(deps.config.language, "guest.credit.reason"),
        ...defined({ displayName: name, credit }),
      };
      const guest = await addGuest(deps, wish, by);
      if (isRefusal(guest)) return guest;
      const { http, https = http } = deps.addresses();
      const page = https === "" ? "" : pageAddress(https, new URL(https).hostname.replace(/[[\]]/g, ""));
      return { user: userView(deps, guest.user), code: guest.code, page };
    },
  },
};
