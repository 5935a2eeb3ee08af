// Access rights: what the people of a group may do at printers.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { functions, judgeRight, type PrinterFunction } from "../../../domain/right.ts";
import type { Handlers } from "../../../http/handler.ts";
import { knownPrinterGroup } from "../../printers/index.ts";
import { withUser } from "../../../http/find-user.ts";
import { rightsRow } from "../views.ts";
import type { rightRoutes } from "../routes/rights.ts";

export const rightHandlers: Handlers<typeof rightRoutes> = {
  "GET /api/v1/rights": (deps) => ({
    rights: Object.entries(deps.accounting.query({ name: "rights" })).map(([group, row]) =>
      rightsRow(group, row),
    ),
  }),

  "GET /api/v1/users/{login}/rights": (deps, { params, query }) =>
    withUser(deps, params.login, ({ groups = [] }) => {
      const rights = deps.accounting.query({ name: "rights" });
      const printer = query.printer && deps.accounting.query({ name: "printer", printer: query.printer });
      const verdict = (name: PrinterFunction) => judgeRight(rights, groups, name, printer);
      return { rights: functions.map((name) => ({ function: name, ...verdict(name) })) };
    }),

  "PUT /api/v1/rights/{group}": async (deps, { params, body, by }) => {
    const { printer, printerGroup: typed, ...rest } = body;
    const printerGroup = typed === undefined ? undefined : knownPrinterGroup(deps, typed);
    if (typed !== undefined && printerGroup === undefined)
      return refuse("no-such-thing", { kind: "printer-group", name: typed });
    const where = defined({ printer, printerGroup });
    const outcome = await deps.accounting.execute({
      name: "set-right",
      by,
      group: params.group,
      ...rest,
      ...where,
    });
    return isRefusal(outcome) ? outcome : rightsRow(params.group, outcome);
  },
};
