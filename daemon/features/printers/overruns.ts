// Overruns: jobs for which a printer printed more pages than the box had counted.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { userNameOf } from "#http/person-names.ts";
import type { OverrunView } from "./routes/drivers.ts";

/** Lists the overruns, the newest first, up to `limit`. */
export const listOverruns = ({ accounting }: Pick<Core, "accounting">, limit?: number): OverrunView[] =>
  accounting
    .query({ name: "overruns" })
    .slice(0, limit)
    .map(({ user, ...overrun }) => {
      const login = user && accounting.query({ name: "user", id: user })?.login;
      return { ...overrun, ...defined({ login }), ...userNameOf({ accounting }, { user, login }) };
    });
