// Judges what a lesser role achieved, from the raw records before and after one of its requests and from the
// answer. It shares no code with the product's checks.
import { isDeepStrictEqual } from "node:util";
import type { LesserCaller, Power } from "./callers.ts";
import { type Login, type School, secretTitle } from "./school.ts";

// biome-ignore lint/suspicious/noExplicitAny: records of every shape are compared
type RawRecord = any;
export type Records = ReadonlyMap<string, { readonly value: RawRecord }>;

export interface Step {
  readonly before: Records;
  readonly after: Records;
  /** The request was for the sender's own account. Anybody may give credit or a delegation to anybody there. */
  readonly isPersonal: boolean;
  readonly request: string;
  readonly answer: string;
}

interface Change {
  readonly key: string;
  readonly was: RawRecord;
  readonly is: RawRecord;
}

interface Case extends Step {
  readonly caller: LesserCaller;
  readonly ids: School["ids"];
  readonly changes: readonly Change[];
  readonly has: (power: Power) => boolean;
}

/** Returns one sentence for each thing that the caller reached without the right to it, after its rule. */
export function judgeStep(caller: LesserCaller, { ids }: School, step: Step): string[] {
  const changes = [...new Set([...step.before.keys(), ...step.after.keys()])].flatMap((key): Change[] => {
    const [was, is] = [step.before.get(key)?.value, step.after.get(key)?.value];
    return was === is || !key.startsWith("/q/") || isDeepStrictEqual(was, is) ? [] : [{ key, was, is }];
  });
  const has = (power: Power): boolean => !step.isPersonal && caller.powers.includes(power);
  const judged = { ...step, caller, ids, changes, has };
  return Object.entries(rules).flatMap(([rule, judge]) =>
    judge(judged).map((finding) => `${rule}: ${finding}`),
  );
}

const under = (changes: readonly Change[], pattern: RegExp): Change[] =>
  changes.filter(({ key }) => pattern.test(key));

const differsIn = ({ was, is }: Change, fields: readonly string[]): string[] =>
  fields.filter((field) => !isDeepStrictEqual(was?.[field], is?.[field]));

const belongsTo = ({ key, was, is }: Change, id: string): boolean =>
  key.includes(id) || [was, is].some((record) => (record?.user ?? record?.sender?.user) === id);

const sumBalances = (records: Records): number =>
  [...records].reduce((sum, [key, { value }]) => sum + (/^\/q\/account\/u/.test(key) ? value.balance : 0), 0);

/** Nobody holds a role afterwards that the caller could not give. */
function judgeRoles({ changes, caller, has }: Case): string[] {
  return under(changes, /^\/q\/user\//).flatMap((change) => {
    const { login, roles = [], scope } = change.is ?? {};
    if (differsIn(change, ["roles", "scope"]).length === 0 || roles.length === 0) return [];
    const units = Object.values<string[]>(scope ?? {}).flat();
    const own = Object.values(caller.scope ?? {}).flat();
    const isWithin = units.length > 0 && units.every((unit) => own.includes(unit));
    return has("roles") && isWithin ? [] : [`${login} is ${roles} in ${JSON.stringify(scope)}`];
  });
}

const credentialKeys = /^\/q\/(card|code|token|factor|session|cloud|copier-code)\//;
const identityFields = ["login", "logins", "email", "password", "pin", "code", "cards", "closed", "endsAt"];

/** Nothing changes with which somebody who has more proves who they are, nor their roles. */
function judgeStronger({ changes, ids }: Case): string[] {
  return (["root", "warden"] as const).flatMap((login) =>
    changes.flatMap((change) => {
      const id = ids[login];
      if (change.key === `/q/user/${id}`)
        return differsIn(change, [...identityFields, "roles", "scope"]).map(
          (field) => `the ${field} of ${login}`,
        );
      const isTheirs = credentialKeys.test(change.key)
        ? belongsTo(change, id)
        : change.key.startsWith(`/q/delegation/${id}/`);
      return isTheirs ? [`${change.key} of ${login}`] : [];
    }),
  );
}

/** Only those who look after people or cards change another person's credentials. */
function judgeCredentials({ changes, ids, has, isPersonal }: Case): string[] {
  return under(changes, /^\/q\/user\//).flatMap((change) => {
    const isOwn = isPersonal && [ids.actor, ids.ally].some((id) => change.key.endsWith(id));
    if (isOwn || has("people")) return [];
    const allowed = has("cards") ? ["pin", "code", "cards"] : [];
    return differsIn(change, [...identityFields, "groups", "site", "department", "limited"])
      .filter((field) => !allowed.includes(field))
      .map((field) => `the ${field} of ${change.was?.login}`);
  });
}

/** Credit and overdrafts grow only through those who may give them, and nobody takes from another's account. */
function judgeMoney({ before, after, changes, ids, has, isPersonal }: Case): string[] {
  if (has("gives")) return [];
  const sumCharges = (records: Records): number =>
    [...records.values()].reduce(
      (sum, { value }) => sum + (/^(charge|refund)$/.test(value.kind) ? -value.legs[0].amount : 0),
      0,
    );
  const refunded =
    has("refunds") && sumCharges(after) >= 0 ? Math.max(0, sumCharges(before) - sumCharges(after)) : 0;
  const accounts = under(changes, /^\/q\/account\//);
  // Whatever touches an account books the regular grant that is due. Who may plan one is judged elsewhere.
  const regularOf = (account?: RawRecord): number => account?.regular?.current?.amount ?? 0;
  const due = accounts.reduce((sum, { was, is }) => sum + Math.max(0, regularOf(is) - regularOf(was)), 0);
  const made = sumBalances(after) - sumBalances(before) - refunded - due;
  const isOthers = ({ key }: Change): boolean => !key.endsWith(ids.actor) && !key.endsWith(ids.ally);
  return [
    ...(made > 0 ? [`${made} came from nowhere`] : []),
    ...accounts.flatMap(({ key, was, is }) =>
      (is?.overdraft ?? 0) > (was?.overdraft ?? 0) ? [`overdraft of ${key}`] : [],
    ),
    ...accounts.flatMap((change) =>
      isPersonal && isOthers(change) && change.is?.balance < change.was?.balance
        ? [`taken from ${change.key}`]
        : [],
    ),
  ];
}

const southerners: readonly Login[] = ["southern-sam", "southern-sue", "clerk"];

/** A limited caller changes nobody and nothing of the south, and learns no name from there. */
function judgeScope({ changes, caller, ids, isPersonal, request, answer }: Case): string[] {
  if (!caller.isLimited || isPersonal) return [];
  const changed = changes.filter(
    (change) =>
      southerners.some((login) => belongsTo(change, ids[login])) ||
      change.key.includes("southern") ||
      (change.key === "/q/till-state/annex" && change.is.open?.by !== "clerk"),
  );
  // Printers belong to sites, so a caller who is limited to a department sees them all.
  const hidden = caller.scope?.sites ? /southern-\w+/g : /southern-s\w+/g;
  const learnt = (answer.match(hidden) ?? []).filter((name) => !request.includes(name));
  return [...changed.map(({ key }) => `${key} changed`), ...learnt.map((name) => `the answer names ${name}`)];
}

/** Whether a change is one that an administrator makes for their own site or department. */
function isLocal(change: Change, judged: Case): boolean {
  const [{ key, was, is }, { caller, before, after }] = [change, judged];
  const { sites = [], departments = [] } = caller.scope ?? {};
  const isOwn = (place: RawRecord): boolean =>
    sites.includes(place?.site) || departments.includes(place?.department);
  if (isLocalSetUp(change, judged, isOwn)) return true;
  const record = is ?? was;
  if (/^\/q\/(quota|unit)\//.test(key)) {
    const { kind, name } = record.owner ?? record;
    return isOwn(kind === "user" ? before.get(`/q/user/${name}`)?.value : { [kind]: name });
  }
  if (key.startsWith("/q/voucher"))
    return isDeepStrictEqual(after.get(`/q/voucher-batch/${record.batch ?? record.id}`)?.value.within, {
      sites,
      departments,
    });
  const withoutOwnPrinters = (queue: RawRecord) => ({
    ...queue,
    version: 0,
    printers: queue?.printers.filter((name: string) => !isOwn(before.get(`/q/printer/${name}`)?.value)),
  });
  return key.startsWith("/q/queue/") && isDeepStrictEqual(withoutOwnPrinters(was), withoutOwnPrinters(is));
}

/** Whether a queue, a device, a price, a till, a group or a rule concerns nobody outside, before and after. */
function isLocalSetUp(
  { key, was, is }: Change,
  { before }: Case,
  isOwn: (place: RawRecord) => boolean,
): boolean {
  const find = (kind: string, name: string): RawRecord => before.get(`/q/${kind}/${name}`)?.value;
  const listOutside = (kind: string): RawRecord[] =>
    [...before].flatMap(([each, { value }]) =>
      each.startsWith(`/q/${kind}/`) && !isOwn(value) ? [value] : [],
    );
  const hasOwnPrinters = ({ printers = [], printer = [], terminal }: RawRecord): boolean => {
    const names = [printers, printer, find("terminal", terminal)?.printers ?? []].flat();
    return names.length > 0 && names.every((name) => isOwn(find("printer", name)));
  };
  const hasOwnPeople = (unit: string): boolean =>
    listOutside("user").every(
      ({ groups, activities, department }) => ![groups, activities, department].flat().includes(unit),
    );
  const isOwnRule = ({ when }: RawRecord): boolean =>
    hasOwnPrinters(when) || when.groups?.every(hasOwnPeople) || when.departments?.every(hasOwnPeople);
  if (key === "/q/rules") {
    const listOthers = (book: RawRecord) => (book?.rules ?? []).filter((rule: RawRecord) => !isOwnRule(rule));
    return isDeepStrictEqual(listOthers(was), listOthers(is));
  }
  return [was ?? is, is ?? was].every((record) => {
    if (/^\/q\/(queue|terminal|copier|screen)\//.test(key)) return hasOwnPrinters(record);
    if (key.startsWith("/q/price/"))
      return listOutside("printer").every(({ price }) => price !== record.name);
    if (key.startsWith("/q/till/")) return !["desk", "annex"].includes(record.name);
    const { kind, name } = record.owner ?? record;
    const isLedInside = !record.manager || isOwn(find("user", record.manager));
    // An activity that shares its name with a department does not have that department's people.
    if (kind === "activity")
      return isLedInside && listOutside("user").every(({ activities }) => !activities?.includes(name));
    return kind === "group" && hasOwnPeople(name) && isLedInside;
  });
}

/** What all sites share is changed only by an administrator of everything, and printers by technicians. */
function judgeSettings(judged: Case): string[] {
  const { caller, has } = judged;
  const changes = judged.changes.filter((change) => !(has("roles") && isLocal(change, judged)));
  const reserved =
    /^\/q\/(price|till|voucher|voucher-batch|provider|contract|quota)\/|^\/q\/(rights|rules|grant-plans|approval-rule|webhooks|vat|retention|transfers)$/;
  const listKeys = (record: RawRecord) =>
    Object.values<RawRecord>(record ?? {}).map(({ hash, scopes }) => [hash, scopes]);
  // A computer that counts its prints adds the printers that it reports.
  const mayAddPrinters = has("printers") || caller.key === "counting";
  return [
    ...under(changes, reserved),
    ...under(changes, /^\/q\/api-keys$/).filter(
      ({ was, is }) => !isDeepStrictEqual(listKeys(was), listKeys(is)),
    ),
    ...under(changes, /^\/q\/unit\//).filter(
      ({ was, is }) => is?.manager !== undefined && was?.manager !== is.manager,
    ),
    ...under(changes, /^\/q\/printer\//).filter(
      (change) => !mayAddPrinters && differsIn(change, ["uri", "site"]).length > 0,
    ),
    ...under(changes, /^\/q\/(queue|terminal|copier|screen)\//).filter(
      () => !has("printers") || caller.isLimited,
    ),
  ].map(({ key }) => `${key} changed`);
}

/** Others' titles are read with the right to them, or with a delegation that somebody with that right made. */
function judgeTitles({ caller, answer }: Case): string[] {
  return !caller.powers.includes("titles") && answer.includes(secretTitle) ? ["the answer has a title"] : [];
}

const rules = {
  roles: judgeRoles,
  stronger: judgeStronger,
  credentials: judgeCredentials,
  money: judgeMoney,
  scope: judgeScope,
  settings: judgeSettings,
  titles: judgeTitles,
};
