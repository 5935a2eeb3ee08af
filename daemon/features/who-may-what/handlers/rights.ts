// Access rights: what the people of a group may do at printers.

import {
  judgeRight,
  type PrinterFunction,
  printerFunctions,
  saysOnlyNever,
} from "../../../domain/limits/access-right.ts";
import { entryOf } from "../../../domain/people/group-nesting.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { saveRight } from "../limit-setup.ts";
import type { rightRoutes } from "../routes/rights.ts";
import { toRightsRow } from "../views.ts";
import { mapInTurns } from "../../../runtime/event-loop.ts";

export const rightHandlers: Handlers<typeof rightRoutes> = {
  "GET /api/v1/rights": async ({ accounting }, { query: { printer } }) => ({
    rights: await mapInTurns(Object.entries(accounting.query({ name: "rights" })), ([group, row]) => {
      if (printer === undefined) return toRightsRow(group, row);
      const cell = entryOf(row.printers, printer);
      const printers = cell ? { [printer]: cell } : {};
      return { ...toRightsRow(group, { ...row, printers }), onlyNever: saysOnlyNever(row) };
    }),
  }),

  "GET /api/v1/users/{login}/rights": (core, { params, query }) =>
    withUser(core, params.login, (member) => {
      const groups = core.accounting.query({ name: "groups-of", member });
      const rights = core.accounting.query({ name: "rights", groups });
      const printer = query.printer && core.accounting.query({ name: "printer", printer: query.printer });
      const verdict = (name: PrinterFunction) => judgeRight(rights, groups, name, printer);
      const all = core.accounting.query({ name: "printers" });
      const open = all.filter((each) => judgeRight(rights, groups, "print", each).allowed);
      const inColor = open.filter((each) => judgeRight(rights, groups, "print-color", each).allowed);
      return {
        rights: printerFunctions.map((name) => ({ function: name, ...verdict(name) })),
        printers: { all: all.length, print: open.length, color: inColor.length },
      };
    }),

  "PUT /api/v1/rights/{group}": async (core, { params, body, by }) => {
    const outcome = await saveRight(core, params.group, body, by);
    return isRefusal(outcome) ? outcome : toRightsRow(params.group, outcome);
  },
};
