// Collects an operator's tasks for the home page. The operator sees a task only if they have the permission
// to act on it, and only within the sites and departments where they have that permission. Auditors also read of
// missing cash.

import { isAwaitingApproval } from "#domain/access/approval.ts";
import { hasPermission, type Permission } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { JobId } from "#domain/ids.ts";
import { isMixed } from "#domain/money/refund-amount.ts";
import type { User } from "#domain/people/user.ts";
import { describeOpenCharge } from "#features/credit/index.ts";
import {
  explainFinding,
  isGrave,
  isLargeSite,
  largeSiteCacheMs,
  listFindings,
} from "#features/diagnosis/index.ts";
import type { FindingView } from "#features/diagnosis/routes.ts";
import { countWaitingJobs, listCurrentAlerts } from "#features/printers/index.ts";
import { listOpenShortages } from "#features/tills/index.ts";
import { toConsequencesView } from "#http/consequences-view.ts";
import { restrictToScope } from "#http/operator-scope.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { describeCauses } from "#words/change-causes.ts";
import { isAmong } from "#words/finding-codes.ts";
import type { Language } from "#words/say.ts";
import type { InboxQuery } from "./routes.ts";
import type { HomeContext, InboxView, TaskView } from "./service.ts";

const maxTasksOfKind = 25;
const maxUnfoldedFindings = 3;

type Tasks = readonly TaskView[];

export async function readInbox(
  context: HomeContext,
  me: User,
  language: Language,
  query: InboxQuery,
): Promise<InboxView> {
  const { clock } = context;
  const isCostly = isLargeSite(context);
  const read = async (permission: Permission, list: (scoped: HomeContext) => Tasks | Promise<Tasks>) =>
    hasPermission(me, permission) ? list({ ...context, ...restrictToScope(context, me, permission) }) : [];
  const keep = (key: unknown[], list: () => Promise<Tasks>): Promise<Tasks> =>
    context.slowTasks.get(clock, JSON.stringify(key), isCostly ? largeSiteCacheMs : 0, list);

  const printers = await read("printers.see", listBrokenPrinters);
  const allFindings = await read("box.see", (scoped) => listFindingTasks(scoped, language, printers));
  if (query.finding !== undefined) {
    const tasks = allFindings.filter(
      (task) => task.kind === "finding" && task.finding.code === query.finding,
    );
    return { tasks, total: tasks.length, isCostly };
  }
  const findings = query.fold ? foldFindings(allFindings) : allFindings;
  const blocked = await read("money.correct", (scoped) =>
    keep(["blocked", scoped.scope?.reach], () => listBlocked(scoped)),
  );
  const isUrgent = (task: TaskView): boolean => task.kind === "finding" && task.finding.level === "needs";
  const comesFirst = (task: TaskView): boolean => task.kind === "finding" && isGrave(task.finding);
  const mayResolve = (task: TaskView): boolean =>
    (task.kind === "blocked" && task.obstacle.endsWith("budget")) || hasPermission(me, "prices.change");
  const lists = [
    findings.filter(comesFirst),
    printers,
    findings.filter((task) => isUrgent(task) && !comesFirst(task)),
    await read("money.correct", (scoped) => listChanges(scoped, language)),
    blocked.filter(mayResolve),
    await read("settings.change", listApprovals),
    await read("console.open", (scoped) => listPrintApprovals(scoped, me)),
    await read("money.refund", listRefunds),
    await read("audit.see", (scoped) =>
      listOpenShortages(scoped).map((each) => ({ kind: "shortage", ...each })),
    ),
    await read("orders.handle", listWaitingOrders),
    await read("jobs.change", listUnclaimedJobs),
    ...(await Promise.all(context.extraTasks.map(({ permissionOf, list }) => read(permissionOf(me), list)))),
    findings.filter((task) => !isUrgent(task)),
  ];
  return {
    tasks: lists.flatMap((list) => list.slice(0, maxTasksOfKind)),
    total: lists.flat().length,
    isCostly,
  };
}

/** Replaces many findings of one code and level by the first of them. Uncalibrated printers take one line. */
function foldFindings(tasks: Tasks): Tasks {
  const findings = tasks.filter((task) => task.kind === "finding");
  const kinds = Map.groupBy(findings, ({ finding: { code, level } }) => `${code} ${level}`);
  return [...kinds.values()].flatMap((alike) =>
    alike[0] && alike.length > (alike[0].finding.code === "printer-uncalibrated" ? 1 : maxUnfoldedFindings)
      ? [{ ...alike[0], similar: alike.length - 1 }]
      : alike,
  );
}

/** Leaves out the findings that the inbox shows as a task of another kind. */
async function listFindingTasks(context: HomeContext, language: Language, printers: Tasks): Promise<Tasks> {
  const broken = new Set(printers.flatMap((task) => (task.kind === "printer" ? [task.printer] : [])));
  const isShown = ({ code, subject = "" }: FindingView): boolean =>
    code === "approvals-wait" ||
    (isAmong(code, ["printer-stopped", "printer-unreachable"]) && broken.has(subject));
  return (await listFindings(context, language, "recent"))
    .filter((finding) => !isShown(finding))
    .map((finding) => ({ kind: "finding", finding, why: explainFinding(language, finding) }));
}

async function listBlocked({ accounting }: HomeContext): Promise<Tasks> {
  const found = await finishInTurns(accounting.query({ name: "blocked-people" }));
  return found.map((each) => ({ kind: "blocked", ...each, units: [...each.units] }));
}

async function listChanges(context: HomeContext, language: Language): Promise<Tasks> {
  const found = await finishInTurns(context.accounting.query({ name: "noticed-changes" }));
  return found.map(({ id, at, causes, consequences }) => ({
    kind: "change",
    id,
    at,
    cause: describeCauses(language, causes),
    consequences: toConsequencesView(context, consequences, language, { isPast: true }),
  }));
}

const isAboutIdentity = (reason: string): boolean =>
  reason === "certificate-changed" || reason === "printer-replaced";

/**
 * Printers with waiting documents come first. A printer whose certificate or device changed is reported as a
 * finding instead, because it needs a different fix.
 */
function listBrokenPrinters(context: HomeContext): Tasks {
  const broken = context.accounting
    .query({ name: "printers" })
    .flatMap(({ name, title = name, outOfService }) => {
      const [alert] = outOfService ? [] : listCurrentAlerts(context, name);
      const isBroken = alert && alert.cause !== "supply" && !alert.reasons.some(isAboutIdentity);
      return isBroken ? [{ printer: name, title, alert }] : [];
    });
  if (broken.length === 0) return [];
  const waiting = countWaitingJobs(context);
  return broken
    .map((each) => ({ kind: "printer", ...each, waiting: waiting.get(each.printer) ?? 0 }) as const)
    .sort(
      (a, b) =>
        b.waiting - a.waiting || Number(a.alert.cause === "offline") - Number(b.alert.cause === "offline"),
    );
}

/** The request that has waited longest comes first. */
const listRefunds = (context: HomeContext): Tasks =>
  context.accounting
    .query({ name: "refund-requests" })
    .toReversed()
    .flatMap((request) => {
      const { decision, user, reservation, pages, printed, amount, reason, at } = request;
      const person = decision ? undefined : context.accounting.query({ name: "user", id: user });
      if (!person) return [];
      const name = person.name || person.login;
      const charge = pages < printed && describeOpenCharge(context, request);
      const color = charge && isMixed(charge) && ({ asksColor: true } as const);
      const title = defined({ title: context.books.endedJob(request.job as JobId)?.title || undefined });
      return [{ kind: "refund", reservation, name, ...title, pages, amount, reason, at, ...color }];
    });

const toPile = (of: Extract<TaskView, { kind: "pile" }>["of"], times: readonly number[]): Tasks =>
  times.length === 0
    ? []
    : [{ kind: "pile", of, count: times.length, since: times.reduce((a, b) => Math.min(a, b)) }];

function listApprovals({ accounting, clock }: HomeContext): Tasks {
  const waiting = accounting
    .query({ name: "large-acts" })
    .filter((act) => isAwaitingApproval(act, clock.now()));
  return toPile(
    "approvals",
    waiting.map(({ at }) => at),
  );
}

function listPrintApprovals({ accounting }: HomeContext, me: User): Tasks {
  const waiting = accounting.query({ name: "prints-to-approve", user: me.id });
  return toPile(
    "print-approvals",
    waiting.map(({ request }) => request.at),
  );
}

function listWaitingOrders({ accounting }: HomeContext): Tasks {
  const orders = accounting.query({ name: "orders" });
  const times = orders.flatMap(({ state, unfinished, at }) =>
    state === "asked" || state === "accepted" || unfinished ? at : [],
  );
  return toPile("orders", times);
}

function listUnclaimedJobs({ accounting }: HomeContext): Tasks {
  const times = accounting
    .query({ name: "jobs", unclaimed: true, held: true })
    .map(({ createdAt }) => createdAt);
  return toPile("unclaimed", times);
}
