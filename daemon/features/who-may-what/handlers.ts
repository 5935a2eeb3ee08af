// The API handlers of the who-may-what feature.

import { defined } from "#domain/defined.ts";
import {
  judgeRight,
  type PrinterFunction,
  printerFunctions,
  saysOnlyNever,
} from "#domain/limits/access-right.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { withUser } from "#http/find-user.ts";
import type { Handlers } from "#http/handler.ts";
import { toObstaclesField } from "#http/schemas/obstacle-views.ts";
import { finishInTurns, mapInTurns } from "#runtime/event-loop.ts";
import { staffObstacleSentences } from "#words/problems/staff-sentence.ts";
import { listBudgets, readOutlooks } from "./budget-list.ts";
import { listHeadedBudgets, setMember, showBudgetUse } from "./budget-members.ts";
import { allocate, convertQuota, listUnbudgeted, saveBudget, showBudget } from "./budget-setup.ts";
import { toCheckedRulesView } from "./ineffective-rules.ts";
import { removeQuota, saveQuota, saveRight } from "./limit-setup.ts";
import { listExceptions, showOverview } from "./overview.ts";
import { savePayer, showPurses, toPayerView, withPayerOwner } from "./payer-setup.ts";
import { listRulesOfPerson } from "./person-rules.ts";
import { listOpenPrintApprovals, listPrintsToApprove, requestOwnApproval } from "./print-approvals.ts";
import { withOwner } from "./quota-owner-lookup.ts";
import { tryRelease } from "./release-trial.ts";
import { withVisiblePrinters } from "./rights-row.ts";
import type { routes } from "./routes.ts";
import { tryRule } from "./rule-trial.ts";
import type { LimitsContext } from "./service.ts";
import {
  flagCutOffBoxes,
  listQuotaLineViews,
  namePeopleInRules,
  toOwnRulesView,
  toQuotaView,
  toRightsRow,
  toSavedQuotaView,
} from "./views.ts";

export const handlers: Handlers<typeof routes, LimitsContext> = {
  // The budgets of departments and activities.

  "GET /api/v1/budgets": async (core, { me, query }) => ({
    ...(await finishInTurns(
      listBudgets(core, me, query, query.outlook ? await readOutlooks(core) : undefined),
    )),
    ...(query.for === undefined ? {} : { unbudgeted: await listUnbudgeted(core, query.for) }),
  }),

  "GET /api/v1/budgets/{kind}/{name}": (core, { params }) => showBudget(core, params),

  "PATCH /api/v1/budgets/{kind}/{name}": (core, { params, body, by }) => saveBudget(core, params, body, by),

  "DELETE /api/v1/budgets/{kind}/{name}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "remove-budget", by, owner: params }),

  "POST /api/v1/budgets/{kind}/{name}/from-quota": (core, { params, by, id }) =>
    convertQuota(core, params, { id, by }),

  "POST /api/v1/budgets/{kind}/{name}/allocations": (core, { params, body, by, id }) =>
    allocate(core, params, { id, by, ...body }),

  // The overview of groups and its exceptions.

  "GET /api/v1/limits/overview": (core, { query, signal }) => showOverview(core, query, signal),
  "GET /api/v1/limits/exceptions": (core, { query }) => listExceptions(core, query),

  // A budget's members and what they spent.

  "GET /api/v1/budgets/{kind}/{name}/use": (core, { params, query }) =>
    showBudgetUse(core, { ...params, ...query }),

  "PUT /api/v1/budgets/{kind}/{name}/members/{login}": (core, { params, by }) =>
    setMember(core, params, { by, isMember: true }),

  "DELETE /api/v1/budgets/{kind}/{name}/members/{login}": (core, { params, by }) =>
    setMember(core, params, { by, isMember: false }),

  "GET /api/v1/me/budgets": async (core, { me }) => ({
    budgets: await finishInTurns(listHeadedBudgets(core, me.id)),
  }),

  "GET /api/v1/me/budgets/{kind}/{name}/use": (core, { params, query, me }) =>
    showBudgetUse(core, { ...params, ...query }, me.id),

  "PUT /api/v1/me/budgets/{kind}/{name}/members/{login}": (core, { params, by, me }) =>
    setMember(core, params, { by, user: me.id, isMember: true }),

  "DELETE /api/v1/me/budgets/{kind}/{name}/members/{login}": (core, { params, by, me }) =>
    setMember(core, params, { by, user: me.id, isMember: false }),

  // Who pays for a group or a person.

  "GET /api/v1/payers": (core) => ({
    payers: core.accounting.query({ name: "payers" }).map((setting) => toPayerView(core, setting)),
  }),

  "PUT /api/v1/payers/{kind}/{name}": (core, { params, body, by }) =>
    withPayerOwner(core, params, (owner) => savePayer(core, owner, body, by)),

  "DELETE /api/v1/payers/{kind}/{name}": (core, { params, by }) =>
    withPayerOwner(core, params, async (owner) => {
      const outcome = await core.accounting.execute({ name: "set-payer", by, owner });
      return isRefusal(outcome) ? outcome : { done: true };
    }),

  "GET /api/v1/users/{login}/purses": (core, { params, query }) =>
    withUser(core, params.login, ({ id }) => showPurses(core, id, query)),

  "GET /api/v1/me/purses": (core, { me, query }) => showPurses(core, me.id, query),

  // Requests for the approval of a print, and their answers.

  "POST /api/v1/me/jobs/{job}/approval": (core, { me, params: { job }, body: { printer }, by }) =>
    requestOwnApproval(core, me, { job, printer, by }),

  "GET /api/v1/me/approvals": (core, { me }) => ({ requests: listPrintsToApprove(core, me) }),

  "POST /api/v1/me/approvals/{job}": (core, { me, params: { job }, body, by }) =>
    core.accounting.execute({ name: "answer-print-approval", by, user: me.id, job, ...body }),

  "GET /api/v1/print-approvals": (core) => ({ requests: listOpenPrintApprovals(core) }),

  "POST /api/v1/print-approvals/{job}": (core, { params: { job }, body, by }) =>
    core.accounting.execute({ name: "answer-print-approval", by, job, ...body }),

  // Quotas, and the activities (projects or cost centres) to which a user may charge jobs.

  "GET /api/v1/quotas": async (context) => ({
    quotas: await mapInTurns(context.accounting.query({ name: "quotas" }), (quota) =>
      toQuotaView(context, quota),
    ),
  }),

  "GET /api/v1/quotas/{kind}/{name}": (context, { params, language }) =>
    withOwner(context, params, async (owner) => {
      const lines = listQuotaLineViews(context, owner);
      return {
        lines: lines.some(({ aside }) => aside.length > 0)
          ? await flagCutOffBoxes(context, lines, language)
          : lines,
      };
    }),

  "PUT /api/v1/quotas/{kind}/{name}": (context, { params, body, by }) =>
    withOwner(context, params, async (owner) => {
      const outcome = await saveQuota(context, owner, body, by);
      return isRefusal(outcome) ? outcome : toSavedQuotaView(context, outcome);
    }),

  "DELETE /api/v1/quotas/{kind}/{name}": (context, { params, by }) =>
    withOwner(context, params, async (owner) => {
      const outcome = await removeQuota(context, owner, by);
      return isRefusal(outcome) ? outcome : { done: true };
    }),

  "POST /api/v1/quotas/{kind}/{name}/reset": (context, { params, by }) =>
    withOwner(context, params, (owner) => context.accounting.execute({ name: "reset-quota", by, owner })),

  "GET /api/v1/me/quotas": (context, { me, query }) => ({
    lines: listQuotaLineViews(context, { kind: "user", name: me.id }, query.activity),
  }),

  "GET /api/v1/me/activities": (context, { me, query: { job, ...query } }) => {
    const listShared = () => context.accounting.query({ name: "shared-jobs", user: me.id, operates: false });
    const user = job === undefined ? me.id : listShared().find(({ id }) => id === job)?.sender.user;
    if (user === undefined) return refuse("job-not-found");
    const { activities, total } = context.accounting.query({ name: "activities-of", user, ...query });
    return { activities: [...activities], total };
  },

  // Access rights: what the people of a group may do at printers.

  "GET /api/v1/rights": async (core, { query: { printer } }) => ({
    rights: await mapInTurns(Object.entries(core.accounting.query({ name: "rights" })), ([group, whole]) => {
      const row = withVisiblePrinters(core, whole);
      if (printer === undefined) return toRightsRow(group, row);
      const cell = entryOf(row.printers, printer);
      const printers = cell ? { [printer]: cell } : {};
      return { ...toRightsRow(group, { ...row, printers }), onlyNever: saysOnlyNever(whole) };
    }),
  }),

  "GET /api/v1/users/{login}/rights": (core, { params, query, language }) =>
    withUser(core, params.login, (member) => {
      const groups = core.accounting.query({ name: "groups-of", member });
      const rights = core.accounting.query({ name: "rights", groups });
      const printer = query.printer && core.accounting.query({ name: "printer", printer: query.printer });
      const verdict = (name: PrinterFunction) => judgeRight(rights, groups, name, printer);
      const all = core.accounting.query({ name: "printers" });
      const {
        black,
        color,
        caveats = [],
      } = core.accounting.query({ name: "next-pages", user: member.id }) ?? {};
      return {
        rights: printerFunctions.map((name) => ({ function: name, ...verdict(name) })),
        printers: { all: all.length, ...core.accounting.query({ name: "open-printers", user: member.id }) },
        nextPages: defined({ black, color }),
        caveats,
        ...toObstaclesField(
          core,
          core.accounting.query({ name: "page-obstacles", user: member.id }),
          language,
          staffObstacleSentences,
        ),
        rules: listRulesOfPerson(core, member, language),
      };
    }),

  "PUT /api/v1/rights/{group}": async (core, { params, body, by }) => {
    const outcome = await saveRight(core, params.group, body, by);
    return isRefusal(outcome) ? outcome : toRightsRow(params.group, withVisiblePrinters(core, outcome));
  },

  // Print rules, and their simulation on past jobs.

  "GET /api/v1/rules": async (core, { language }) => {
    const now = await toCheckedRulesView(core, language, core.accounting.query({ name: "rules" }));
    const before = core.accounting.query({ name: "former-rules" }).map((book) => toOwnRulesView(core, book));
    return { now, before, people: await namePeopleInRules(core, now) };
  },

  "POST /api/v1/rules/trial": (core, { body, language }) => tryRule(core, body.rule, language),

  "PUT /api/v1/rules": async (core, { body, by, language }) => {
    const outcome = await core.accounting.execute({ name: "set-rules", by, zone: core.zone, ...body });
    return isRefusal(outcome) ? outcome : toCheckedRulesView(core, language, outcome);
  },

  // The trial of a release.

  "POST /api/v1/limits/trial": (core, { body, language }) =>
    withUser(core, body.login, (user) => tryRelease(core, user, body, language)),
};
