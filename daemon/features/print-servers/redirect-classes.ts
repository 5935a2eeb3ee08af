// Turns a CUPS class (a set of queues that share jobs) into a printer pool on a box, and back. The class
// keeps its name, options, access rules and jobs. Its members are replaced by one queue that forwards to the
// pool. The former members are redirected through the box under their own names.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { defined } from "#domain/defined.ts";
import {
  addForwarder,
  type CupsClass,
  deleteQueue,
  listCupsClasses,
  setClassMembers,
} from "./cups-classes.ts";
import { type CupsQueue, listCupsQueues } from "./cups-queues.ts";
import {
  type BoxQueues,
  type BoxRemovals,
  isHandingOver,
  printsAtBox,
  type RedirectDeps,
  type RedirectOptions,
  type RedirectOutcome,
  type RestoreOutcome,
  redirectQueues,
  restoreQueues,
  toBoxQueueName,
  toRedirectProblem,
} from "./redirect.ts";
import type { RedirectedClass, RedirectRecord } from "./redirect-record.ts";

export interface ClassDeps extends RedirectDeps {
  /** The path of the CUPS server's socket. */
  readonly socket: string;
}

export interface BoxPools extends BoxQueues {
  /**
   * Adds a printer pool to the box and returns its URI. The pool has the printers of the box queues named in
   * `members`. `driverOf` is the member whose driver produces the pool's jobs.
   */
  addPool(
    name: string,
    about: { readonly members: readonly string[]; readonly driverOf: string; readonly title: string },
  ): Promise<string>;
}

export type ClassOutcome = Pick<CupsClass, "name" | "members"> &
  /** `driverOf` names the member whose driver now serves the class, if the members' drivers differ. */
  (
    | { readonly to: string; readonly driverOf?: string }
    /**
     * Why a CUPS class was not redirected. "member": one of its member queues cannot print through the box.
     * "drivers": no single driver suits all members.
     */
    | {
        readonly why:
          | "member"
          | "drivers"
          | "name-taken"
          | "lost"
          | "box-unreachable"
          | "cups-silent"
          | "box-silent";
      }
    | { readonly refused: string }
  );

/** The queues and classes that a command applies to. */
export interface CupsSelection {
  readonly queues: readonly CupsQueue[];
  readonly classes: readonly CupsClass[];
}

/** Reads the server's queues and classes, without the queues that only forward for a class. */
export async function readCupsServer({ cups, directory, record }: RedirectDeps): Promise<CupsSelection> {
  const forwarders = new Set([...record.classes.values()].map(({ forwarder }) => forwarder));
  const queues = await listCupsQueues(cups, directory);
  return { queues: queues.filter(({ name }) => !forwarders.has(name)), classes: await listCupsClasses(cups) };
}

export const isPooled = (record: RedirectRecord, { name, members }: CupsClass): boolean =>
  members.some((member) => member === record.classes.get(name)?.forwarder);

/** Returns a class's original members, from before it was redirected. */
export const originalMembersOf = (
  record: RedirectRecord,
  { name, members }: CupsClass,
): readonly string[] => {
  const before = record.classes.get(name);
  return [
    ...new Set(members.flatMap((member) => (member === before?.forwarder ? before.members : [member]))),
  ];
};

/** Redirects queues, and classes with their members. */
export async function redirectSelection(
  context: ClassDeps,
  box: BoxPools,
  { queues, classes }: CupsSelection,
  options: RedirectOptions,
): Promise<{ readonly queues: readonly RedirectOutcome[]; readonly classes: readonly ClassOutcome[] }> {
  if (classes.length === 0)
    return { queues: await redirectQueues(context, box, queues, options), classes: [] };
  const { record } = context;
  const named = new Set(queues.map(({ name }) => name));
  const existing = await listCupsQueues(context.cups, context.directory);
  const cupsNames = [...existing, ...(await listCupsClasses(context.cups))].map(({ name }) =>
    name.toLowerCase(),
  );
  const boxNames = new Set([
    ...box.queues,
    ...existing.map(({ name }) => toBoxQueueName(`${options.prefix}${name}`)),
  ]);
  for (const cupsClass of classes) {
    const before = record.classes.get(cupsClass.name);
    const members = originalMembersOf(record, cupsClass);
    const queue = before?.queue ?? toBoxQueueName(`${options.prefix}${cupsClass.name}`);
    const forwarder = before?.forwarder ?? `${cupsClass.name}-quoin`;
    if (!before && (boxNames.has(queue) || cupsNames.includes(forwarder.toLowerCase()))) continue;
    boxNames.add(queue);
    const brought = members.filter(
      (member) => !named.has(member) && (before?.brought.includes(member) || !record.queues.has(member)),
    );
    await record.setClass(cupsClass.name, { members, forwarder, queue, brought });
  }
  const members = new Set(classes.flatMap(({ name }) => record.classes.get(name)?.members ?? []));
  const unnamed = existing.filter(({ name }) => members.has(name) && !named.has(name));
  const redirected = await redirectQueues(context, box, [...queues, ...unnamed], options);
  const estimated = redirected.flatMap((queue) =>
    "counts" in queue && queue.counts === "estimated" ? [queue.name] : [],
  );
  const outcomes: ClassOutcome[] = [];
  for (const cupsClass of classes) outcomes.push(await redirectClass(context, box, cupsClass, estimated));
  // Some queues were redirected only as members of a class, and were restored when that class could not be
  // redirected. Leave those out of the result.
  const stillRedirected = redirected.filter((queue) => !("to" in queue) || record.queues.has(queue.name));
  return { queues: stillRedirected, classes: outcomes };
}

/**
 * Redirects one CUPS class to a printer pool on the box. `estimated` lists the CUPS queues whose driver
 * produces output that only that queue's own printer model can print.
 */
async function redirectClass(
  context: ClassDeps,
  box: BoxPools,
  cupsClass: CupsClass,
  estimated: readonly string[],
): Promise<ClassOutcome> {
  const { name } = cupsClass;
  const plan = context.record.classes.get(name);
  const about = { name, members: originalMembersOf(context.record, cupsClass) };
  if (!plan) return { ...about, why: "name-taken" };
  try {
    const queues = new Map(
      (await listCupsQueues(context.cups, context.directory)).map((queue) => [queue.name, queue]),
    );
    if (isPooled(context.record, cupsClass)) {
      const [to = ""] = (queues.get(plan.forwarder)?.shown ?? "").split("?");
      return box.queues.includes(plan.queue) ? { ...about, to } : { ...about, why: "lost" };
    }
    const outcome = await poolClass(context, box, cupsClass, { plan, queues, estimated });
    if ("why" in outcome) await restoreSelection(context, box, [name], { now: true });
    return { ...about, ...outcome };
  } catch (error) {
    // Keep the saved record of this class's redirect, so that rerunning the command continues it and `undo`
    // can clean up.
    return { ...about, ...toRedirectProblem(error) };
  }
}

interface PoolPlan {
  readonly plan: RedirectedClass;
  readonly queues: ReadonlyMap<string, CupsQueue>;
  readonly estimated: readonly string[];
}

async function poolClass(
  context: ClassDeps,
  box: BoxPools,
  { name, title }: CupsClass,
  { plan, queues, estimated }: PoolPlan,
): Promise<
  | { readonly to: string; readonly driverOf?: string }
  | { readonly why: "member" | "drivers" | "box-unreachable" }
> {
  const members = plan.members.flatMap((member) => {
    const queue = queues.get(member);
    const redirected = context.record.queues.get(member);
    return queue && redirected?.queue !== undefined && printsAtBox(queue, redirected)
      ? [redirected.queue]
      : [];
  });
  if (members.length === 0 || members.length < plan.members.length) return { why: "member" };
  const driver = await chooseDriver(context.directory, plan.members, estimated);
  if (!driver) return { why: "drivers" };
  const driverOf = context.record.queues.get(driver.member)?.queue ?? "";
  const to = await box.addPool(plan.queue, { members, driverOf, title: title === "" ? name : title });
  if ((await box.formatsAt(to)) === undefined) return { why: "box-unreachable" };
  await addForwarder(context.socket, {
    name: plan.forwarder,
    address: to,
    ...defined({ ppd: driver.ppd }),
  });
  await setClassMembers(context.cups, name, [plan.forwarder]);
  return driver.isShared ? { to } : { to, driverOf: driver.member };
}

/** Matches a PPD default that sets a user code or department code. */
const codeSetting =
  /^\*Default(?:UserCode|KmManage?ment|DeptCode|JCL\w*Account\w*):[ \t]*(?!None|Default|False|Off|XSADisabled)\S/im;

interface ChosenDriver {
  readonly member: string;
  /** The path of the member's PPD. Absent for a raw queue. */
  readonly ppd?: string;
  readonly isShared: boolean;
}

/**
 * Chooses one driver for all jobs of a CUPS class. If the members' drivers differ, it takes the first driver
 * whose output the box can convert for the other members. Returns undefined if there is no such driver, or if
 * a member would lose the user code set in its own driver.
 */
async function chooseDriver(
  directory: string,
  members: readonly string[],
  estimated: readonly string[],
): Promise<ChosenDriver | undefined> {
  const found = await Promise.all(
    members.map(async (member) => {
      const ppd = join(directory, "ppd", `${member}.ppd`);
      return { member, ppd, text: await readFile(ppd, "latin1").catch(() => undefined) };
    }),
  );
  const [first] = found;
  if (first && found.every(({ text }) => text === first.text))
    return { member: first.member, ...(first.text === undefined ? {} : { ppd: first.ppd }), isShared: true };
  if (found.some(({ text }) => text === undefined || codeSetting.test(text))) return undefined;
  const isOneModel = new Set(found.map(({ text }) => text?.replaceAll(/^\*Default.*$/gm, ""))).size === 1;
  const chosen = found.find(({ member }) => isOneModel || !estimated.includes(member));
  return chosen && { member: chosen.member, ppd: chosen.ppd, isShared: false };
}

/**
 * Undoes the redirection of the named CUPS classes and queues, even if the box is unreachable. A queue that
 * was redirected only because it is a member of a class is restored together with that class.
 */
export async function restoreSelection(
  context: RedirectDeps,
  box: BoxRemovals,
  names: readonly string[],
  options: Pick<RedirectOptions, "now">,
): Promise<readonly RestoreOutcome[]> {
  const { record } = context;
  const classes = [...record.classes].filter(([name]) => names.includes(name));
  const needed = new Set(
    [...record.classes].flatMap(([name, { members }]) => (names.includes(name) ? [] : members)),
  );
  const queues = new Set(names.filter((name) => !record.classes.has(name)));
  const outcomes: RestoreOutcome[] = [];
  for (const [name, before] of classes) {
    const outcome = await restoreClass(context, box, { name, before }, options).catch((error: unknown) => ({
      name,
      ...toRedirectProblem(error),
    }));
    outcomes.push(outcome);
    const brought = "device" in outcome ? before.brought : [];
    for (const member of brought) if (record.queues.has(member) && !needed.has(member)) queues.add(member);
  }
  // Restore classes before queues, because the box refuses to remove a printer that a pool still uses.
  return [...outcomes, ...(await restoreQueues(context, box, [...queues], options))];
}

async function restoreClass(
  context: RedirectDeps,
  box: BoxRemovals,
  { name, before }: { readonly name: string; readonly before: RedirectedClass },
  { now }: Pick<RedirectOptions, "now">,
): Promise<RestoreOutcome> {
  const { cups, record } = context;
  const queues = await listCupsQueues(cups, context.directory);
  const cupsClass = (await listCupsClasses(cups)).find((each) => each.name === name);
  if (cupsClass && isPooled(record, cupsClass)) {
    const remaining = originalMembersOf(record, cupsClass).filter((member) =>
      queues.some((queue) => queue.name === member),
    );
    await setClassMembers(cups, name, remaining);
  }
  const forwarder = queues.find((queue) => queue.name === before.forwarder);
  if (forwarder) {
    const [shown = ""] = forwarder.shown.split("?");
    if (!now && (await isHandingOver(context, box, { name: forwarder.name, shown })))
      return { name, why: "busy" };
    await deleteQueue(cups, forwarder.name);
  }
  const emptied = await box.removeQueue(before.queue).then(
    () => true,
    () => false,
  );
  if (emptied) await record.setClass(name, undefined);
  return { name, device: before.members.join(", "), emptied };
}
