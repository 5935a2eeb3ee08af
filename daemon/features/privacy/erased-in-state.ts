// Removes erased people from the records of the replicated state that are not their own: the rules and
// vouchers that they made, the receipts that they gave, notes that mention them.

import { isDeepStrictEqual } from "node:util";
import type { BoxAccounting } from "#accounting.ts";
import { ErasedPeople } from "#books/index.ts";
import { type LargeAct, requesterOf } from "#domain/access/approval.ts";
import type { StoredSettings } from "#domain/boxes/stored-settings.ts";
import type { UserId } from "#domain/ids.ts";
import {
  approverOf,
  listConditionPeople,
  type NamedPerson,
  withConditionPeople,
} from "#domain/limits/people-in-rules.ts";
import type { Rule, RuleBook } from "#domain/limits/print-rule.ts";
import type { Erasure } from "#domain/people/erasure.ts";
import { type MailOrder, mailWays } from "#domain/reports/mail-queue.ts";
import type { IdempotencyRecord, Prefix } from "#state/storage/keys.ts";
import { extraRecords } from "#state/storage/record-list.ts";
import {
  createRecordEraser,
  type FieldKinds,
  isErasedAddress,
  jobFields,
  type RecordEraser,
} from "./erased-in-records.ts";
import { eraseFromUnits } from "./erased-in-units.ts";

/** A message's `facts` fill the gaps of its sentence, such as who gave the credit. */
const messageFields: FieldKinds = { title: "typed", facts: "facts", login: "login", notice: "keywords" };

/** The fields that hold something else than in other records, by the start of the record's key. */
const unusualFields = Object.entries<FieldKinds>({
  ...Object.fromEntries(extraRecords.flatMap(([prefix, { texts }]) => (texts ? [[prefix, texts]] : []))),
  "/q/factor/": { name: "label" },
  "/q/issuer/": { name: "label" },
  "/q/job/": jobFields,
  "/q/large-acts": { by: "keywords", login: "login", subject: "record" },
  "/q/mail-order/mail/": messageFields,
  "/q/mail-order/push/": messageFields,
  "/q/mail-orders": messageFields,
  "/q/message/": messageFields,
  "/q/order/": { title: "typed" },
  "/q/rule-part/": { title: "typed" },
  "/q/rules": { title: "typed" },
  "/q/source/": { options: "keywords" },
  "/q/taught-names/": { named: "typed" },
  "/q/token/": { device: "label" },
  "/q/voucher-batch/": { title: "typed" },
} satisfies Partial<Record<Prefix, FieldKinds>>);

/**
 * Creates a lookup that also finds a name from before its user was created, since a rule or a list of
 * recipients can be older than the user.
 */
export const createStateLookup = (erasures: readonly Erasure[]): ErasedPeople =>
  new ErasedPeople(erasures.map((each) => ({ ...each, marks: { ...each.marks, since: 0 } })));

/**
 * Removes the erased people from the state. A record without a time of its own counts as written at
 * `undatedAt`, so it loses only the people who were erased since then.
 */
export async function eraseFromState(
  accounting: Pick<BoxAccounting, "amend" | "addIfAbsent" | "query">,
  erased: ErasedPeople,
  undatedAt: number,
): Promise<void> {
  const erase = createRecordEraser(erased, undatedAt);
  // First, so that no undo brings back what is erased below.
  await accounting.amend("/k/kept-step/", (step) => (namesErased(step, erased, step.at) ? undefined : step));
  const units = await eraseFromUnits(accounting, erased, undatedAt);
  await accounting.amend("/q/settings/", (stored) => withoutErasedInSettings(stored, erased, undatedAt));
  await accounting.amend("/q/large-acts", (acts) =>
    Object.fromEntries(Object.entries(acts).map(([id, act]) => [id, withoutErasedInAct(act, erased)])),
  );
  const isToErased = (order: MailOrder): boolean => "user" in order && erased.has(order.user, order.at);
  await accounting.amend("/q/mail-orders", (orders) => orders.filter((order) => !isToErased(order)));
  for (const way of mailWays)
    await accounting.amend(`/q/mail-order/${way}/`, (order) => (isToErased(order) ? undefined : order));
  for (const prefix of ["/q/rules", "/q/rules-before/", "/q/rule-part/"] as const)
    await accounting.amend(prefix, (book) => withoutErasedInRules(book, erased, book.at ?? undatedAt));
  // A job's `activity` is an activity's identifier, or else whatever was typed in the driver.
  const isTyped = (unit: string): boolean => !accounting.query({ name: "unit", kind: "activity", unit });
  await accounting.amend("/q/job/", (job) =>
    job.activity && isTyped(job.activity) ? erase(job, { activity: "label" }) : job,
  );
  const others = await accounting.amend("/q/", (record, name) => withoutNames(record, `/q/${name}`, erase));
  // Every box then reads the titles of its printers and queues again.
  if (units + others > 0) await accounting.amend("/q/config", (count) => count + 1);
  await accounting.amend("/k/receipt/", (record, id) =>
    isRequestOfErased(accounting, id, erased, record.at) ? undefined : withoutErasedRequest(record, erased),
  );
}

export function withoutNames(record: unknown, key: string, erase: RecordEraser): unknown {
  const cleaned = erase(record, unusualFields.find(([start]) => key.startsWith(start))?.[1]);
  // With a new version, a form that was opened earlier cannot save the old text again. The rules' version is
  // part of their keys instead.
  if (typeof cleaned !== "object" || cleaned === null || key.startsWith("/q/rule")) return cleaned;
  const version = "version" in cleaned ? cleaned.version : key.startsWith("/q/user/") ? 0 : undefined;
  return typeof version !== "number" || isDeepStrictEqual(record, cleaned)
    ? cleaned
    : { ...cleaned, version: version + 1 };
}

function withoutErasedInSettings(
  stored: StoredSettings,
  erased: ErasedPeople,
  undatedAt: number,
): StoredSettings {
  const entries = Object.entries(stored.entries).map(([name, entry]) => [
    name,
    { ...entry, value: withoutErasedInSetting(name, entry.value, erased, undatedAt) },
  ]);
  return { ...stored, entries: Object.fromEntries(entries) };
}

/**
 * Returns a setting's value without erased people, or undefined to reset it. Accounts and addresses at other
 * servers stay, since the box needs them to work.
 */
export function withoutErasedInSetting(
  name: string,
  value: unknown,
  erased: ErasedPeople,
  at: number,
): unknown {
  if (name === "mail.anomalies" && Array.isArray(value))
    return value.filter((to) => !isErasedAddress(to, erased, at));
  if (name === "network.securityContact" && isErasedAddress(value, erased, at)) return undefined;
  const isLabel = name === "receipts.issuer" || name.endsWith(".source");
  return isLabel && typeof value === "string" ? erased.cutOutOf(value, at, "label") : value;
}

/** Refuses a request that waits for approval, if an erased person made it or is its subject. */
function withoutErasedInAct(act: LargeAct, erased: ErasedPeople): LargeAct {
  const isTheirs = erased.isActor(requesterOf(act), act.at);
  const isVoid = act.state === "waiting" && (isTheirs || erased.has(act.user, act.at));
  return { ...act, ...(isTheirs && { by: "" }), ...(isVoid && { state: "refused" }) };
}

/**
 * Takes erased people out of the print rules. A rule that applied to them alone, or mailed them, is deleted:
 * without its logins it would apply to everybody. A rule that asked them for approval refuses instead.
 */
export function withoutErasedInRules(book: RuleBook, erased: ErasedPeople, at: number): RuleBook {
  const isErased = ({ login, user }: NamedPerson): boolean =>
    user ? erased.has(user, at) : erased.isLogin(login, at);
  const rules = book.rules.flatMap((stored): Rule[] => {
    const { when, action } = stored;
    const approver = approverOf(stored);
    const rule: Rule = approver && isErased(approver) ? { ...stored, action: { do: "refuse" } } : stored;
    if (action.do === "mail" && erased.isMentionedIn(action.to, at)) return [];
    const people = listConditionPeople(rule).filter((person) => !isErased(person));
    if (people.length === (when.logins?.length ?? 0)) return [rule];
    return people.length === 0 ? [] : [withConditionPeople(rule, people)];
  });
  if (!book.namedAt) return { ...book, rules };
  const named = Object.entries(book.namedAt).filter(([login]) => !erased.isLogin(login, at));
  return { ...book, rules, namedAt: Object.fromEntries(named) };
}

/**
 * Says whether the id of a request has an erased person's login. The id is `http.LOGIN.KEY`, and both parts may
 * contain dots. The longest known login counts, so that erasing `paul` spares the requests of `paul.martin`.
 */
function isRequestOfErased(
  accounting: Pick<BoxAccounting, "query">,
  id: string,
  erased: ErasedPeople,
  at: number,
): boolean {
  const [source, ...parts] = id.split(".");
  if (source !== "http") return false;
  const sender = parts
    .map((_, count) => parts.slice(0, count).join("."))
    .findLast((login) => erased.isLogin(login, at) || accounting.query({ name: "user-by-login", login }));
  return erased.isLogin(sender, at);
}

/**
 * Empties the record by which a repeated request is recognised, if the request is about an erased person. The
 * record stays, so that a repeat is still not carried out.
 */
function withoutErasedRequest(record: IdempotencyRecord, erased: ErasedPeople): IdempotencyRecord {
  const { fingerprint, outcome, at } = record;
  if (fingerprint.includes('"name":"erase-user"')) return record;
  const isAboutThem = namesErased([JSON.parse(fingerprint), outcome], erased, at);
  return isAboutThem ? { ...record, fingerprint: "{}", outcome: null } : record;
}

const namesErased = (value: unknown, erased: ErasedPeople, at: number): boolean =>
  listTexts(value).some(
    (text) =>
      erased.has(text as UserId, at) ||
      erased.isMentionedIn(text, at) ||
      erased.isMentionedIn(text, at, "typed"),
  );

/** Lists the strings in a JSON value, at any depth. */
export function listTexts(value: unknown): string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(listTexts) : [];
}
