// Takes erased people out of what was pushed about others. The client still knows them, so each later push is
// cleaned too.
import { ErasedPeople } from "#books/index.ts";
import type { Core } from "#core.ts";
import { unitKinds } from "#domain/people/organisational-unit.ts";
import { deriveUserId } from "#features/directories/index.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { ScimRecords, type ScimState } from "./scim-records.ts";
import { type Fields, isObject } from "./scim-values.ts";

/** These say who the user is, who may be a namesake of somebody erased, or that person coming back. */
const identityAttributes = ["userName", "externalId", "name", "displayName", "nickName", "emails"];
/** The same for Windows accounts, which stand in an extension. */
const accountAttribute = /samAccountName$/i;

type Accounting = ScimState["accounting"];

/** Returns a function that gives a user's attributes without the people who were erased. */
export function createPushEraser(accounting: Accounting, records: ScimRecords): (user: Fields) => Fields {
  // A pushed text has no date, so every erasure on record counts.
  const erased = new ErasedPeople(
    accounting.query({ name: "erasures" }).map((each) => ({ ...each, marks: { ...each.marks, since: 0 } })),
  );
  const isErasedManager = (manager: Fields): boolean =>
    accounting.query({
      name: "person-of-source",
      user: deriveUserId(records.source, String(manager["value"])),
    })?.erasedAt !== undefined || Object.values(manager).some((text) => erased.isMentionedIn(text, 0));
  const cleanText = (text: string): string => {
    const cut = erased.cutOutOf(text, 0, "typed");
    // Another name would move the user to another unit, with other rights and quotas.
    return cut === text || isUnit(accounting, text) ? text : cut;
  };
  const clean = (value: unknown): unknown => {
    if (typeof value === "string") return cleanText(value);
    if (Array.isArray(value)) return value.map(clean);
    if (!isObject(value)) return value;
    const entries = Object.entries(value).flatMap(([name, inner]) => {
      if (accountAttribute.test(name)) return [[name, inner]];
      if (name !== "manager" || !isObject(inner)) return [[name, clean(inner)]];
      if (records.find("User", String(inner["value"]))) return [[name, inner]];
      return isErasedManager(inner) ? [] : [[name, clean(inner)]];
    });
    return Object.fromEntries(entries);
  };
  return (user) => {
    const others = Object.entries(user).filter(([name]) => !identityAttributes.includes(name));
    return { ...user, ...(clean(Object.fromEntries(others)) as Fields) };
  };
}

const isUnit = (accounting: Accounting, unit: string): boolean =>
  unitKinds.some((kind) => accounting.query({ name: "unit", kind, unit }));

/** Cleans the stored users of all sources. One that is pushed meanwhile is cleaned by that push. */
export async function eraseFromPushed(state: ScimState & Pick<Core, "box">): Promise<void> {
  const { accounting, box } = state;
  for (const { name, kind } of accounting.query({ name: "sources" })) {
    if (kind !== "scim") continue;
    const records = new ScimRecords(state, name);
    const erase = createPushEraser(accounting, records);
    for await (const page of records.pages("User"))
      for await (const user of inTurns(page.filter(({ sealed }) => sealed !== undefined))) {
        const before = records.decrypt(user);
        const after = erase(before);
        if (JSON.stringify(after) !== JSON.stringify(before))
          await records.save({ kind: "box", name: box }, user, after, user.version);
      }
  }
}
