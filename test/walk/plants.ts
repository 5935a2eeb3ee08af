// Faults that are planted in a box, to show that each demand finds its kind. Each comes with the steps that meet it.
import { refuse } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import type { Place, Site } from "./site.ts";
import type { Action, Input, Json } from "./steps.ts";

export interface Plant {
  /** How the kind of the fault begins that the walk must report. */
  readonly found: string;
  readonly place?: Place;
  readonly plant: (site: Site) => void;
  readonly actions: readonly Action[];
}

/** Wraps the commands or the queries of one name. */
const wrap =
  (method: "execute" | "query", name: string, instead: (input: Json, usual: (input: Json) => Json) => Json) =>
  ({ box }: Site): void => {
    const accounting: Json = box.core.accounting;
    const usual = accounting[method].bind(accounting);
    accounting[method] = (input: Json, token?: string) =>
      input.name === name ? instead(input, (changed) => usual(changed, token)) : usual(input, token);
  };

/** Changes what a route answers, on its way from the box. */
const changeAnswers =
  (route: string, change: (json: Json) => Json) =>
  ({ callers }: Site): void => {
    const send = callers.send.bind(callers);
    callers.send = async (request, key) => {
      const { status, json } = await send(request, key);
      return { status, json: request.route === route && status < 400 ? change(json) : json };
    };
  };

const step = (route: string, input: Input = {}): Action => ({ as: "administrator", route, ...input });
const params = { login: "amelie" };
const addPerson = (login: string): Action =>
  step("POST /users", { body: { login, department: "maths", groups: ["pupils"] } });
const topUp = step("POST /users/{login}/top-ups", { params, body: { amount: 500, reason: "Cash" } });
const hall = { params: { printer: "hall" }, body: { uri: "folder:<folder>/hall" } };
const group = { params: { name: "choir" }, body: { title: "Choir" } };
const refused = () => Promise.resolve(refuse("box-observes"));

export const plants: Readonly<Record<string, Plant>> = {
  "a handler that throws": {
    found: "no-bugs: POST /users/{login}/top-ups answers 500",
    plant: wrap("execute", "top-up", () => Promise.reject(new TypeError("planted"))),
    actions: [addPerson("amelie"), topUp],
  },
  "a removal that leaves the name in a terminal": {
    found: "live-names: a terminal names",
    plant: wrap("query", "keys-naming", () => []),
    actions: [
      step("PUT /printers/{printer}", hall),
      step("PUT /terminals/{terminal}", { params: { terminal: "door" }, body: { printers: ["hall"] } }),
      step("DELETE /printers/{printer}", { params: hall.params }),
    ],
  },
  "a new group that inherits the comment of a removed one": {
    found: "successors: /groups/{name} shows an old name otherwise",
    plant: wrap("execute", "set-unit", (command, usual) =>
      usual(
        command.unit.name === "choir"
          ? { ...command, unit: { ...command.unit, comment: "Sings on Fridays" } }
          : command,
      ),
    ),
    actions: [
      step("PUT /groups/{name}", { ...group, body: { comment: "Sings on Fridays" } }),
      step("DELETE /groups/{name}", { params: group.params }),
      step("PUT /groups/{name}", group),
    ],
  },
  "a new name that clears the department": {
    found: "one-field: PATCH /users/{login} changes department",
    plant: wrap("execute", "change-user", (command, usual) =>
      usual({ ...command, change: { ...command.change, department: "" } }),
    ),
    actions: [addPerson("amelie"), step("PATCH /users/{login}", { params, body: { name: "Amélie" } })],
  },
  "a change that does more than its rehearsal": {
    found: "previews: PATCH /users/{login} previews other changes",
    plant: wrap("execute", "change-user", (command, usual) =>
      usual({ ...command, change: { ...command.change, groups: [] } }),
    ),
    actions: [addPerson("amelie"), step("PATCH /users/{login}", { params, body: { name: "Amélie" } })],
  },
  "a page with another department than the list": {
    found: "same-views: GET /users and GET /users/{login} disagree on department",
    plant: changeAnswers("GET /users/{login}", (user) => ({ ...user, department: "letters" })),
    actions: [addPerson("amelie")],
  },
  "a statement that loses a row": {
    found: "totals: a statement's balance",
    plant: changeAnswers("GET /ledger/statements/{login}", ({ rows }) => ({ rows: rows.slice(1) })),
    actions: [addPerson("amelie"), topUp, topUp],
  },
  "an alarm that outlasts its cause": {
    found: "alarms: no-printer has no cause",
    plant: changeAnswers("GET /findings", ({ findings }) => ({
      findings: [...findings, { code: "no-printer" }],
    })),
    actions: [step("PUT /printers/{printer}", hall)],
  },
  "a monthly grant that is not booked": {
    found: "forecasts: the next free credit does not come",
    plant: (site) =>
      wrap("execute", "book-grants", (command, usual) =>
        site.now - site.startedAt > dayMs ? refused() : usual(command),
      )(site),
    actions: [
      addPerson("amelie"),
      step("PUT /grants/{group}", { params: { group: "pupils" }, body: { amount: 500 } }),
      { passMs: dayMs / 2 },
      { passMs: 31 * dayMs },
    ],
  },
  "a list without its count and its cursor": {
    found: "whole-lists: GET /users is cut without saying so",
    plant: changeAnswers("GET /users", ({ users }) => ({ users })),
    actions: [...["amelie", "karim"].map(addPerson), step("GET /users")],
  },
  "credit that cannot be paid out": {
    found: "no-dead-end: a balance cannot be ended",
    plant: wrap("execute", "pay-out", refused),
    actions: [addPerson("amelie"), topUp],
  },
  "a command that only an ordinary box refuses": {
    found: "any-box: PUT /groups/{name} is refused",
    place: "ordinary",
    plant: wrap("execute", "set-unit", refused),
    actions: [step("PUT /groups/{name}", group)],
  },
};
