// Makes a class of a CUPS server a pool at a box, and gives it back. The class stays, with its name, options, access and waiting jobs; its
// members are replaced by one queue that forwards to the pool. The former members print through the box under their own names.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { addForwarder, type CupsClass, cupsClasses, deleteQueue, setMembers } from "./cups-classes.ts";
import { type CupsQueue, cupsQueues } from "./cups-queues.ts";
import type { RedirectedClass, RedirectRecord } from "./redirect-record.ts";
import {
  type BoxQueues,
  type BoxRemovals,
  isHandingOver,
  nameFor,
  printsAtBox,
  problemOf,
  type RedirectDeps,
  type RedirectOptions,
  type RedirectOutcome,
  redirectQueues,
  type ReturnOutcome,
  returnQueues,
} from "./redirect.ts";

export interface ClassDeps extends RedirectDeps {
  /** The server's socket. */
  readonly socket: string;
}

export interface BoxPools extends BoxQueues {
  /** Adds a queue over the printers of these queues of the box. `driverOf`: the one whose driver writes its jobs. Answers its address. */
  addPool(
    name: string,
    about: { readonly members: readonly string[]; readonly driverOf: string; readonly title: string },
  ): Promise<string>;
}

export type ClassOutcome = Pick<CupsClass, "name" | "members"> &
  /** `driverOf`: where the drivers of the members differ, the member whose driver now serves the class. */
  (
    | { readonly to: string; readonly driverOf?: string }
    /** `member`: one of them cannot print through the box. `drivers`: no one driver prints as all of theirs did. */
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

/** Queues and classes that a command names. */
export interface Selection {
  readonly queues: readonly CupsQueue[];
  readonly classes: readonly CupsClass[];
}

/** Reads the server's queues and classes, without the queues that only forward for a class. */
export async function readServer({ cups, directory, record }: RedirectDeps): Promise<Selection> {
  const forwarders = new Set([...record.classes.values()].map(({ forwarder }) => forwarder));
  const queues = await cupsQueues(cups, directory);
  return { queues: queues.filter(({ name }) => !forwarders.has(name)), classes: await cupsClasses(cups) };
}

export const isPooled = (record: RedirectRecord, { name, members }: CupsClass): boolean =>
  members.some((member) => member === record.classes.get(name)?.forwarder);

/** Members of a class as its administrator chose them. */
export const ownMembers = (record: RedirectRecord, { name, members }: CupsClass): readonly string[] => {
  const before = record.classes.get(name);
  return [
    ...new Set(members.flatMap((member) => (member === before?.forwarder ? before.members : [member]))),
  ];
};

/** Redirects queues, and classes with their members. */
export async function redirectSelection(
  deps: ClassDeps,
  box: BoxPools,
  { queues, classes }: Selection,
  options: RedirectOptions,
): Promise<{ readonly queues: readonly RedirectOutcome[]; readonly classes: readonly ClassOutcome[] }> {
  if (classes.length === 0) return { queues: await redirectQueues(deps, box, queues, options), classes: [] };
  const { record } = deps;
  const named = new Set(queues.map(({ name }) => name));
  const there = await cupsQueues(deps.cups, deps.directory);
  const cupsNames = [...there, ...(await cupsClasses(deps.cups))].map(({ name }) => name.toLowerCase());
  const boxNames = new Set([...box.queues, ...there.map(({ name }) => nameFor(`${options.prefix}${name}`))]);
  for (const cupsClass of classes) {
    const before = record.classes.get(cupsClass.name);
    const members = ownMembers(record, cupsClass);
    const queue = before?.queue ?? nameFor(`${options.prefix}${cupsClass.name}`);
    const forwarder = before?.forwarder ?? `${cupsClass.name}-quoin`;
    if (!before && (boxNames.has(queue) || cupsNames.includes(forwarder.toLowerCase()))) continue;
    boxNames.add(queue);
    const brought = members.filter(
      (member) => !named.has(member) && (before?.brought.includes(member) || !record.queues.has(member)),
    );
    await record.setClass(cupsClass.name, { members, forwarder, queue, brought });
  }
  const members = new Set(classes.flatMap(({ name }) => record.classes.get(name)?.members ?? []));
  const unnamed = there.filter(({ name }) => members.has(name) && !named.has(name));
  const redirected = await redirectQueues(deps, box, [...queues, ...unnamed], options);
  const estimated = redirected.flatMap((queue) =>
    "counts" in queue && queue.counts === "estimated" ? [queue.name] : [],
  );
  const outcomes: ClassOutcome[] = [];
  for (const cupsClass of classes) outcomes.push(await redirectClass(deps, box, cupsClass, estimated));
  // A member that only came along has gone back with a class that stays as it is.
  const kept = redirected.filter((queue) => !("to" in queue) || record.queues.has(queue.name));
  return { queues: kept, classes: outcomes };
}

/** `estimated`: queues whose pages only their own model can print. */
async function redirectClass(
  deps: ClassDeps,
  box: BoxPools,
  cupsClass: CupsClass,
  estimated: readonly string[],
): Promise<ClassOutcome> {
  const { name } = cupsClass;
  const plan = deps.record.classes.get(name);
  const about = { name, members: ownMembers(deps.record, cupsClass) };
  if (!plan) return { ...about, why: "name-taken" };
  try {
    const queues = new Map((await cupsQueues(deps.cups, deps.directory)).map((queue) => [queue.name, queue]));
    if (isPooled(deps.record, cupsClass)) {
      const [to = ""] = (queues.get(plan.forwarder)?.shown ?? "").split("?");
      return box.queues.includes(plan.queue) ? { ...about, to } : { ...about, why: "lost" };
    }
    const outcome = await poolClass(deps, box, cupsClass, { plan, queues, estimated });
    if ("why" in outcome) await returnSelection(deps, box, [name], { now: true });
    return { ...about, ...outcome };
  } catch (error) {
    // The record stays: the same command goes on, and `undo` removes what was made.
    return { ...about, ...problemOf(error) };
  }
}

interface PoolPlan {
  readonly plan: RedirectedClass;
  readonly queues: ReadonlyMap<string, CupsQueue>;
  readonly estimated: readonly string[];
}

async function poolClass(
  deps: ClassDeps,
  box: BoxPools,
  { name, title }: CupsClass,
  { plan, queues, estimated }: PoolPlan,
): Promise<
  | { readonly to: string; readonly driverOf?: string }
  | { readonly why: "member" | "drivers" | "box-unreachable" }
> {
  const members = plan.members.flatMap((member) => {
    const queue = queues.get(member);
    const redirected = deps.record.queues.get(member);
    return queue && redirected?.queue !== undefined && printsAtBox(queue, redirected)
      ? [redirected.queue]
      : [];
  });
  if (members.length === 0 || members.length < plan.members.length) return { why: "member" };
  const driver = await chooseDriver(deps.directory, plan.members, estimated);
  if (!driver) return { why: "drivers" };
  const driverOf = deps.record.queues.get(driver.member)?.queue ?? "";
  const to = await box.addPool(plan.queue, { members, driverOf, title: title === "" ? name : title });
  if ((await box.formatsAt(to)) === undefined) return { why: "box-unreachable" };
  await addForwarder(deps.socket, {
    name: plan.forwarder,
    address: to,
    ...(driver.ppd === undefined ? {} : { ppd: driver.ppd }),
  });
  await setMembers(deps.cups, name, [plan.forwarder]);
  return driver.isShared ? { to } : { to, driverOf: driver.member };
}

/** A driver's option for a user code or a department, set to one. */
const codeSetting =
  /^\*Default(?:UserCode|KmManage?ment|DeptCode|JCL\w*Account\w*):[ \t]*(?!None|Default|False|Off|XSADisabled)\S/im;

interface ChosenDriver {
  readonly member: string;
  /** Absent: it has none. */
  readonly ppd?: string;
  readonly isShared: boolean;
}

/**
 * The driver for all jobs of a class. Where those of its members differ, it is the first whose pages the box can convert for the other
 * printers. undefined: there is no such driver, or a member would lose its code.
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

/** Gives classes and queues back, whether the box answers or not. A class takes along the members that were redirected for it alone. */
export async function returnSelection(
  deps: RedirectDeps,
  box: BoxRemovals,
  names: readonly string[],
  options: Pick<RedirectOptions, "now">,
): Promise<readonly ReturnOutcome[]> {
  const { record } = deps;
  const classes = [...record.classes].filter(([name]) => names.includes(name));
  const needed = new Set(
    [...record.classes].flatMap(([name, { members }]) => (names.includes(name) ? [] : members)),
  );
  const queues = new Set(names.filter((name) => !record.classes.has(name)));
  const outcomes: ReturnOutcome[] = [];
  for (const [name, before] of classes) {
    const outcome = await returnClass(deps, box, { name, before }, options).catch((error: unknown) => ({
      name,
      ...problemOf(error),
    }));
    outcomes.push(outcome);
    const brought = "device" in outcome ? before.brought : [];
    for (const member of brought) if (record.queues.has(member) && !needed.has(member)) queues.add(member);
  }
  // The classes come first: the box removes no printer that a pool still has.
  return [...outcomes, ...(await returnQueues(deps, box, [...queues], options))];
}

async function returnClass(
  deps: RedirectDeps,
  box: BoxRemovals,
  { name, before }: { readonly name: string; readonly before: RedirectedClass },
  { now }: Pick<RedirectOptions, "now">,
): Promise<ReturnOutcome> {
  const { cups, record } = deps;
  const queues = await cupsQueues(cups, deps.directory);
  const cupsClass = (await cupsClasses(cups)).find((each) => each.name === name);
  if (cupsClass && isPooled(record, cupsClass)) {
    const remaining = ownMembers(record, cupsClass).filter((member) =>
      queues.some((queue) => queue.name === member),
    );
    await setMembers(cups, name, remaining);
  }
  const forwarder = queues.find((queue) => queue.name === before.forwarder);
  if (forwarder) {
    const [shown = ""] = forwarder.shown.split("?");
    if (!now && (await isHandingOver(deps, box, { name: forwarder.name, shown })))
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
