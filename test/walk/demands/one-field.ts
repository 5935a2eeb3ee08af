// Changing one field changes no other, and a refused request changes none.
import { isDeepStrictEqual } from "node:util";
import type { Demand } from "../demand.ts";
import { fieldsOf } from "../routes.ts";
import { isDone, isRequest } from "../steps.ts";
import { listDifferences, readView } from "../views.ts";

/** No request of this kind sets them. */
const lastingFields = ["id", "balance", "cards", "code", "pin", "password", "members", "held"];

/** These routes replace the whole thing, so a field that is left out is cleared. */
const replacing = /^PUT \/(quotas|payers|grants|job-fields|print-room|approvals|ledger\/vat-rule)\b/;

/** For a route: the field that is sent, and the others that follow from it. */
const following: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  // Joining a group, or being limited to one's credit, brings the free credit at once. After a rename, the old
  // login is kept in `logins`.
  "PATCH /users/{login}": { groups: /balance/, limited: /balance/, login: /logins/ },
  // Terms are listed in their order within the year.
  "PUT /establishment": { kind: /tabs|vocabulary/, region: /paper/, yearStarts: /terms/ },
  // A new domain turns the fence on.
  "PUT /sign-in-services/{service}": { domain: /fenced/ },
  // A group may contain all people of a department.
  "PUT /groups/{name}": { department: /members/ },
  // A source is of one kind.
  "PUT /sources/{source}": { list: /scim|password/, scim: /list|password/ },
  // Unless it is set, a budget warns below a tenth of what it was given.
  "PATCH /budgets/{kind}/{name}": { refill: /balance|warnBelow/, lastDay: /refill/ },
  "PATCH /bookkeeping": { language: /journalCode|accounts/, preset: /journalCode|accounts|language/ },
};

export const oneField: Demand = {
  async watch(site, action, complain) {
    if (!isRequest(action) || !/^(PUT|PATCH) /.test(action.route) || action.route === "PATCH /settings")
      return undefined;
    const { route, body = {} } = action;
    const hasOwnChanges = site.watchOwnChanges();
    const before = await readView(site, action);
    if (!before) return undefined;
    return async (answer) => {
      const params =
        isDone(answer) && body.login && action.params?.login ? { login: body.login } : action.params;
      const after = await readView(site, { ...action, params });
      if (!after || hasOwnChanges()) return;
      const editable = Object.keys(fieldsOf(route, "body")).filter((field) => field !== "version");
      const isChanged = (field: string): boolean =>
        isDone(answer) &&
        (field in body
          ? !isDeepStrictEqual(body[field], before[field])
          : replacing.test(route) && editable.includes(field));
      const changed = editable.filter(isChanged);
      const kept = [...new Set([...editable, ...lastingFields])].filter(
        (field) => !isChanged(field) && !changed.some((cause) => following[route]?.[cause]?.test(field)),
      );
      for (const [field, ...values] of listDifferences(before, after, kept))
        complain(`${route} changes ${field} ${isDone(answer) ? "unasked" : "although it is refused"}`, {
          body,
          values,
        });
    };
  },
};
