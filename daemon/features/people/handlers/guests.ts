// Makes accounts for guests.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { addGuest } from "../guests.ts";
import { say } from "../../../words/index.ts";
import { pageAddress } from "../../printers/address.ts";
import type { guestRoutes } from "../routes/guests.ts";
import type { Handlers } from "../../../http/handler.ts";
import { userView } from "./users.ts";

export const guestHandlers: Handlers<typeof guestRoutes> = {
  "POST /api/v1/guests": async (deps, { body, by }) => {
    const { name, credit, ...profile } = body;
    if (body.endsAt <= deps.clock.now()) return refuse("bad-input", { field: "endsAt", detail: "past" });
    if (credit !== undefined && credit < 0)
      return refuse("bad-input", { field: "credit", detail: "too-small", n: 0 });
    const wish = {
      ...profile,
      word: say(deps.language, "guest.login"),
      reason: say(deps.language, "guest.credit.reason"),
      ...defined({ displayName: name, credit }),
    };
    const guest = await addGuest(deps, wish, by);
    if (isRefusal(guest)) return guest;
    const { http, https = http } = await deps.status();
    const page = https === "" ? "" : pageAddress(https, new URL(https).hostname.replace(/[[\]]/g, ""));
    return { user: userView(deps, guest.user), code: guest.code, page };
  },
};
