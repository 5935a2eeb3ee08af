// Quotas, access rights and print rules.
import { defined } from "../../../domain/defined.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { Quota, QuotaLine, QuotaOwner } from "../../../domain/quota.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { functions, type GroupRights, judgeRight, type PrinterFunction } from "../../../domain/right.ts";
import type { RuleBook } from "../../../domain/rule.ts";
import type { Language } from "../../../words/index.ts";
import type { limitRoutes, QuotaLineView, QuotaView, RulesView } from "../routes/limits.ts";
import type { Handlers } from "../../../http/handler.ts";
import { knownPrinterGroup } from "../../printers/printer-groups.ts";
import { withUser } from "../../../http/find-user.ts";
import type { LimitsContext } from "../service.ts";

/** Time whose prints a rule is tried on: thirty days. */
const triedMs = 30 * 24 * 60 * 60_000;

export const limitHandlers: Handlers<typeof limitRoutes, LimitsContext> = {
  "GET /api/v1/quotas": (deps) => ({
    quotas: deps.accounting.ask({ name: "quotas" }).map((quota) => quotaView(deps, quota)),
  }),

  "GET /api/v1/quotas/{kind}/{name}": (deps, { params, language }) =>
    withOwner(deps, params, async (owner) => {
      const lines = linesOf(deps, deps.accounting.ask({ name: "quota-lines", owner }));
      return {
        lines: lines.some(({ aside }) => aside.length > 0)
          ? await withSilentBoxes(deps, lines, language)
          : lines,
      };
    }),

  "PUT /api/v1/quotas/{kind}/{name}": (deps, { params, body, by }) =>
    withOwner(deps, params, async (owner) => {
      const { version, sheets, now, span, ...limits } = body;
      const quota = {
        owner,
        limits,
        span,
        zone: zoneOf(deps, owner),
        ...(sheets ? { sheets } : {}),
        ...(now ? { now } : {}),
      };
      const outcome = await deps.accounting.propose({
        name: "set-quota",
        by,
        quota,
        ...defined({ version }),
      });
      return isRefusal(outcome) ? outcome : quotaView(deps, outcome);
    }),

  "DELETE /api/v1/quotas/{kind}/{name}": (deps, { params, by }) =>
    withOwner(deps, params, async (owner) => {
      const outcome = await deps.accounting.propose({
        name: "set-quota",
        by,
        quota: { owner, limits: {}, span: "month", zone: deps.zone },
      });
      return isRefusal(outcome) ? outcome : { done: true };
    }),

  "POST /api/v1/quotas/{kind}/{name}/reset": (deps, { params, by }) =>
    withOwner(deps, params, (owner) => deps.accounting.propose({ name: "reset-quota", by, owner })),

  "GET /api/v1/me/quotas": (deps, { me, query }) => {
    const owner: QuotaOwner = { kind: "user", name: me.id };
    return { lines: linesOf(deps, deps.accounting.ask({ name: "quota-lines", owner, ...query })) };
  },

  "GET /api/v1/me/activities": (deps, { me, query }) => {
    const { activities, total } = deps.accounting.ask({ name: "activities-of", user: me.id, ...query });
    return { activities: [...activities], total };
  },

  "GET /api/v1/rights": (deps) => ({
    rights: Object.entries(deps.accounting.ask({ name: "rights" })).map(([group, row]) =>
      rightsRow(group, row),
    ),
  }),

  "GET /api/v1/users/{login}/rights": (deps, { params, query }) =>
    withUser(deps, params.login, ({ groups = [] }) => {
      const rights = deps.accounting.ask({ name: "rights" });
      const printer = query.printer && deps.accounting.ask({ name: "printer", printer: query.printer });
      const verdict = (name: PrinterFunction) => judgeRight(rights, groups, name, printer);
      return { rights: functions.map((name) => ({ function: name, ...verdict(name) })) };
    }),

  "PUT /api/v1/rights/{group}": async (deps, { params, body, by }) => {
    const { printer, printerGroup: typed, ...rest } = body;
    const printerGroup = typed === undefined ? undefined : knownPrinterGroup(deps, typed);
    if (typed !== undefined && printerGroup === undefined)
      return refuse("no-such-thing", { kind: "printer-group", name: typed });
    const where = defined({ printer, printerGroup });
    const outcome = await deps.accounting.propose({
      name: "set-right",
      by,
      group: params.group,
      ...rest,
      ...where,
    });
    return isRefusal(outcome) ? outcome : rightsRow(params.group, outcome);
  },

  "GET /api/v1/rules": (deps) => ({
    now: rulesView(deps.accounting.ask({ name: "rules" })),
    before: deps.accounting.ask({ name: "former-rules" }).map(rulesView),
  }),

  "POST /api/v1/rules/trial": async ({ accounting, books, zone, clock }, { body }) => {
    const prices = accounting.ask({ name: "printers" }).flatMap(({ name, price }) => {
      const profile = accounting.ask({ name: "price", price });
      return profile ? [[name, profile] as const] : [];
    });
    const trial = await books.ruleTrial(
      { rule: body.rule, zone, prices: Object.fromEntries(prices) },
      clock.now() - triedMs,
    );
    const jobs = trial.jobs.map(({ number, title, at, login }) => ({
      number,
      title,
      at,
      ...defined({ login }),
    }));
    return { ...trial, saved: { ...trial.saved }, jobs };
  },

  "PUT /api/v1/rules": async (deps, { body, by }) => {
    const outcome = await deps.accounting.propose({ name: "set-rules", by, zone: deps.zone, ...body });
    return isRefusal(outcome) ? outcome : rulesView(outcome);
  },
};

/** People are named by their login here, and known by their id in the state. */
function withOwner<A>(
  deps: LimitsContext,
  { kind, name }: QuotaOwner,
  act: (owner: QuotaOwner) => A,
): A | Refusal {
  return kind === "user" ? withUser(deps, name, ({ id }) => act({ kind, name: id })) : act({ kind, name });
}

/** A site's own midnight counts for its people. */
function zoneOf({ accounting, zone }: LimitsContext, { kind, name }: QuotaOwner): string {
  const site = kind === "user" ? accounting.ask({ name: "user", id: name as UserId })?.site : undefined;
  return (
    (site === undefined
      ? undefined
      : accounting.ask({ name: "unit", kind: "site", unit: site })?.unit.zone) ?? zone
  );
}

const shownOwner = ({ accounting }: LimitsContext, { kind, name }: QuotaOwner): QuotaOwner => ({
  kind,
  name: kind === "user" ? (accounting.ask({ name: "user", id: name as UserId })?.login ?? name) : name,
});

const quotaView = (deps: LimitsContext, { owner, limits, sheets, span, version = 1 }: Quota): QuotaView => ({
  ...shownOwner(deps, owner),
  ...limits,
  sheets: sheets ?? false,
  span,
  version,
});

/** Rests of quotas as the API shows them, with the names of their owners and of the boxes that hold a part. */
export const linesOf = (deps: LimitsContext, lines: readonly QuotaLine[]): QuotaLineView[] =>
  lines.map(({ owner, aside, ...line }) => ({
    ...shownOwner(deps, owner),
    ...line,
    aside: aside.map(({ box, amount }) => ({
      box: deps.accounting.ask({ name: "box", id: box })?.name ?? box,
      amount,
    })),
  }));

/** Names the boxes that are cut off: what is set aside there may be printed already. */
async function withSilentBoxes(
  { cluster }: LimitsContext,
  lines: readonly QuotaLineView[],
  language: Language,
): Promise<QuotaLineView[]> {
  const silent = new Set(
    (await cluster.view(language)).boxes.flatMap(({ name, state }) => (state === "silent" ? [name] : [])),
  );
  return lines.map((line) => ({
    ...line,
    aside: line.aside.map((part) => (silent.has(part.box) ? { ...part, cutOff: true as const } : part)),
  }));
}

const rightsRow = (group: string, { all, printers = {}, printerGroups }: GroupRights) => ({
  group,
  all: { ...all },
  printers: { ...printers },
  ...(printerGroups ? { printerGroups: { ...printerGroups } } : {}),
});

const rulesView = (
  { rules, version = 1, at, by }: RuleBook = { rules: [], zone: "", version: 0 },
): RulesView => ({
  rules: structuredClone(rules) as unknown as RulesView["rules"],
  version,
  ...defined({ at, by }),
});
