// Holds back acts above the limits of the approval rule, until another administrator approves them.
import { hash } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { isLooser, isOverLimit, type LargeAct } from "../domain/approval.ts";
import { defined } from "../domain/defined.ts";
import { type GrantPlan, planFor, yearlyAmount } from "../domain/grant-plan.ts";
import type { SourceName, UserId } from "../domain/ids.ts";
import { type Money, money } from "../domain/money.ts";
import { plain } from "../domain/plain.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import { listBytes } from "../runtime/sheets/sheet-reader.ts";
import { planVouchers } from "../features/vouchers/voucher-import.ts";
import { type ListOptions, listOptions } from "../features/directories/sources/list-options.ts";
import { makeDirectory, replaceFile, syncDirectory } from "../runtime/files.ts";
import { uuidv7 } from "../runtime/random.ts";
import type { Contract, RouteName } from "../contract.ts";
import type { Route } from "./route.ts";
import type { Deps } from "../deps.ts";
import type { Call } from "./handler.ts";
import { yearChoices } from "../features/directories/handlers/school-year.ts";

type Size = Pick<LargeAct, "kind" | "people" | "amount" | "user" | "rule">;
type Measures = {
  readonly [N in RouteName]?: (
    deps: Deps,
    call: Call<Contract[N]>,
  ) => Size | undefined | Promise<Size | undefined>;
};

const credit = (amount: Money, people = 1): Size => ({
  kind: "credit",
  people,
  amount: money(Math.max(0, amount * people)),
});

/** Money for one person. */
const creditOf = ({ accounting }: Deps, login: string, amount: Money): Size => ({
  ...credit(amount),
  ...defined({ user: accounting.ask({ name: "user-by-login", login })?.id }),
});

/** A regular grant for a group, by what it gives in a year. One that gives no more than before is never held back. */
function raising(
  { accounting }: Deps,
  group: string,
  plan: Pick<GrantPlan, "amount" | "span">,
): Size | undefined {
  if (yearlyAmount(plan) <= yearlyAmount(planFor(accounting.ask({ name: "grant-plans" }), [group])))
    return undefined;
  const named = accounting
    .ask({ name: "units", kind: "group" })
    .filter(({ unit }) => plain(unit.name) === plain(group));
  const people = named.reduce((sum, { members }) => sum + members, 0);
  // A group without members is filled later, perhaps one by one.
  return { kind: "grant", people, amount: money(yearlyAmount(plan) * Math.max(1, people)) };
}

/** People who join groups, by how much more their regular grants give in a year. */
function joining(
  { accounting }: Deps,
  users: readonly string[],
  groups: readonly string[],
): Size | undefined {
  const plans = accounting.ask({ name: "grant-plans" });
  const after = yearlyAmount(planFor(plans, groups));
  const raises = users
    .map(
      (id) =>
        after - yearlyAmount(planFor(plans, accounting.ask({ name: "user", id: id as UserId })?.groups)),
    )
    .filter((raise) => raise > 0);
  return raises.length === 0 ? undefined : { kind: "grant", people: raises.length, amount: sumOf(raises) };
}

/** Credit in the list of a source. A list that gives nothing new, as each night, is never held back. */
async function listedCredit(
  { sources }: Deps,
  source: SourceName,
  options: ListOptions,
  document?: AsyncIterable<Uint8Array>,
): Promise<Size | undefined> {
  const due = await sources.dueCredits(source, options, document);
  return due.length === 0 ? undefined : { kind: "import", people: due.length, amount: sumOf(due) };
}

const sumOf = (amounts: readonly number[]): Money => money(amounts.reduce((sum, amount) => sum + amount, 0));

/** Routes that can be large acts, and how large a request is. undefined: never held back. */
const measures: Measures = {
  "POST /api/v1/users/{login}/top-ups": (deps, { params, body }) => creditOf(deps, params.login, body.amount),
  "POST /api/v1/users/{login}/adjustments": (deps, { params, body }) =>
    creditOf(deps, params.login, body.amount),
  "POST /api/v1/users/{login}/grants": (deps, { params, body }) => creditOf(deps, params.login, body.amount),
  "POST /api/v1/payment-findings/{finding}/settlement": (deps, { params, body }) => {
    const amount =
      body.amount ?? deps.accounting.ask({ name: "payment-finding", id: params.finding })?.amount;
    return body.login === undefined || amount === undefined ? undefined : creditOf(deps, body.login, amount);
  },
  "POST /api/v1/debts/settlements": (_, { body: { people } }) => ({
    kind: "credit",
    people: people.length,
    amount: sumOf(people.map(({ amount }) => amount)),
  }),
  "POST /api/v1/users/acts": (deps, { body: { what, users } }) => {
    if ("amount" in what) return credit(what.amount, users.length);
    if (what.act === "groups") return joining(deps, users, what.groups);
    if (what.act === "join" && what.kind === "group") return joining(deps, users, [what.unit]);
    if (what.act === "limit" && !what.limited) return { kind: "unlimited", people: users.length };
    return what.act === "close" ? { kind: "close", people: users.length } : undefined;
  },
  "PUT /api/v1/grants/{group}": (deps, { params, body }) => raising(deps, params.group, body),
  "POST /api/v1/guests": (_, { body }) => (body.credit === undefined ? undefined : credit(body.credit)),
  "POST /api/v1/sources/{source}/file": (deps, { params: { source }, document }) => {
    const options = listOptions.safeParse(deps.accounting.ask({ name: "source", source })?.options).data;
    return listedCredit(deps, source, options ?? { file: source }, document);
  },
  // Other columns, or another file, may make credit of a list that is there already.
  "PUT /api/v1/sources/{source}": (deps, { params, body }) =>
    body.list && listedCredit(deps, params.source, body.list),
  "POST /api/v1/vouchers": (_, { body }) => credit(money(body.amount * body.count)),
  "POST /api/v1/vouchers/file": async (deps, { document, query, language }) => {
    const plan = await planVouchers(deps, document, {
      ...query,
      fields: query.columns,
      isFrench: language === "fr",
    });
    return isRefusal(plan) ? undefined : credit(plan.total);
  },
  "POST /api/v1/imports/accounts": async ({ accountImporter }, { document, query }) => {
    const read = await accountImporter.preview(document, {
      fields: query.columns,
      kind: query.kind,
      span: query.span,
    });
    return isRefusal(read) ? undefined : { kind: "import", people: read.members, ...given(read.credit) };
  },
  "POST /api/v1/imports": async ({ importer }, { document, query }) => {
    const read = await importer.preview(document, { fields: query.columns, from: query.from });
    if (isRefusal(read)) return undefined;
    const { plan, credit: sums } = read;
    return { kind: "import", people: plan.added.length + plan.changed.length, ...given(sums) };
  },
  "POST /api/v1/school-year": async ({ schoolYear }, { document, query, language }) => {
    const choices = yearChoices(query, language);
    const read = isRefusal(choices) ? choices : await schoolYear.preview(document, choices);
    if (isRefusal(read)) return undefined;
    const { plan, leavers, before, after } = read;
    const people = plan.added.length + plan.changed.length + leavers.length;
    return { kind: "school-year", people, ...given({ before: before.credit, after: after.credit }) };
  },
};

const given = (
  sums: { readonly before: number; readonly after: number } | undefined,
): Pick<Size, "amount"> => (sums ? { amount: money(Math.max(0, sums.after - sums.before)) } : {});

/** Request of an act that waits, as this box keeps it. */
export interface KeptAct {
  readonly name: RouteName;
  readonly call: Omit<Call<Route>, "signal" | "browser">;
}

const directoryOf = ({ data }: Pick<Deps, "data">): string => join(data, "approvals");
const fileOf = (deps: Pick<Deps, "data">, act: string): string => join(directoryOf(deps), `${act}.sealed`);

/** Acts whose files are there, and which the state does not know yet. */
const beingAsked = new Set<string>();
/** Says whether the request for the act's approval is still on its way to the state: its file must be kept. */
export const isBeingAsked = (act: string): boolean => beingAsked.has(act);

/** Answers the request as it can be carried out now, or the refusal that says that it waits. */
export async function heldBack<R extends Route>(
  deps: Deps,
  name: RouteName,
  call: Call<R>,
): Promise<Call<R> | Refusal> {
  const rule = deps.accounting.ask({ name: "approval-rule" });
  if (rule.amount === undefined && rule.people === undefined) return call;
  if (name === "PUT /api/v1/approvals") {
    const { amount, people } = call.body as unknown as { readonly amount: Money; readonly people: number };
    const next = { ...(amount > 0 ? { amount } : {}), ...(people > 0 ? { people } : {}) };
    return isLooser(rule, next) ? keep(deps, { name, call }, { kind: "rule", people: 0, rule: next }) : call;
  }
  const measure = measures[name] as
    | ((deps: Deps, call: Call<Route>) => Size | undefined | Promise<Size | undefined>)
    | undefined;
  if (!measure) return call;
  const list = "document" in call ? await listBytes(call.document as AsyncIterable<Uint8Array>) : undefined;
  if (list === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
  const again = (): Call<R> => (list ? { ...call, document: once(list) } : call);
  const size = await measure(deps, again() as unknown as Call<Route>);
  if (!size || !isOverLimit(rule, size)) return again();
  // Approved and carried out: the handler repeats its answer.
  const id = idOf({ name, call });
  const isDone = deps.accounting
    .ask({ name: "large-acts" })
    .some((act) => act.id === id && act.state === "done");
  return isDone ? again() : keep(deps, { name, call, list }, size);
}

interface Request {
  readonly name: RouteName;
  readonly call: object;
  readonly list?: Uint8Array | undefined;
}

/** A repeated request is the same act; another one under its key is not: who approves has seen the first. undefined: it has no key. */
function idOf({ name, call }: Request): string | undefined {
  const { by, id, params, query, body } = call as Call<Route> & { readonly id?: string };
  return id === undefined
    ? undefined
    : hash("sha256", JSON.stringify([name, by, id, params, query, body]), "hex").slice(0, 32);
}

async function keep(deps: Deps, request: Request, size: Size): Promise<Refusal> {
  const { name, call, list } = request;
  const { by, id: command, language, params, query, body } = call as Call<Route> & { readonly id?: string };
  const id = idOf(request) ?? uuidv7(deps.clock.now(), deps.random);
  const kept = { name, call: { by, language, ...defined({ id: command, params, query, body }) } };
  // Sealed: lists hold PINs and numbers of cards.
  const text = JSON.stringify({ ...kept, ...(list ? { list: Buffer.from(list).toString("base64") } : {}) });
  beingAsked.add(id);
  try {
    await makeDirectory(directoryOf(deps));
    await replaceFile(fileOf(deps, id), deps.secrets.seal(text));
    const asked = await deps.accounting.propose({
      name: "ask-approval",
      by,
      act: { id, box: deps.box, ...size },
    });
    return isRefusal(asked) ? asked : refuse("approval-needed");
  } finally {
    beingAsked.delete(id);
  }
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

/** undefined: its file is gone. */
export async function keptAct(
  deps: Pick<Deps, "data" | "secrets">,
  act: string,
): Promise<KeptAct | undefined> {
  const sealed = await readFile(fileOf(deps, act), "utf8").catch(() => "");
  const text = deps.secrets.unseal(sealed);
  if (text === undefined) return undefined;
  const { name, call, list } = JSON.parse(text) as KeptAct & { readonly list?: string };
  return {
    name,
    call: list === undefined ? call : Object.assign(call, { document: once(Buffer.from(list, "base64")) }),
  };
}

/** Durable when it resolves. */
export async function forgetAct(deps: Pick<Deps, "data">, act: string): Promise<void> {
  await rm(fileOf(deps, act), { force: true });
  await syncDirectory(directoryOf(deps));
}
