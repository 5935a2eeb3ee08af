// Draws the input of a request from its schema. A field with a known name gets a value that means something at the
// site; every other field follows its schema. No value names a host that exists.
import { dayMs, hourMs } from "#domain/time-units.ts";
import type { Chance } from "#test/sim/random.ts";
import { password } from "./callers.ts";
import { drawName, isKind, type Kind } from "./names.ts";
import { pathOf, type Schema } from "./routes.ts";
import type { Site } from "./site.ts";
import type { Json } from "./steps.ts";

export interface Drawing {
  readonly site: Site;
  readonly chance: Chance;
  readonly route: string;
  /** The row of a list that the request is about. Its values fill the fields of the same names. */
  readonly row?: Json;
}

const kindsByField: readonly (readonly [RegExp, Kind])[] = [
  [/^(login|logins|user|manager|into|person|about)$/, "user"],
  [/^(printers?|successor|instead|waitsFor|device)$/, "printer"],
  [/^queues?$/, "queue"],
  [/^(groups?|parents|whenClosed|activityGroups)$/, "group"],
  [/^departments?$/, "department"],
  [/^(activity|activities)$/, "activity"],
  [/^sites?$/, "site"],
  [/^service$/, "provider"],
];
const kindsByFolder: Readonly<Record<string, Kind>> = {
  groups: "group",
  departments: "department",
  activities: "activity",
  sites: "site",
  budgets: "activity",
};

/** Returns the kind of thing that a field names. `siblings` are the fields drawn before it. */
export function findKind(route: string, field: string, siblings: Json = {}): Kind | undefined {
  if (field === "name" || field === "unit") {
    const kind = siblings.kind === "person" ? "user" : siblings.kind;
    if (kind !== undefined) return isKind(kind) ? kind : undefined;
    return kindsByFolder[pathOf(route).split("/")[1] ?? ""];
  }
  if (field === "to")
    return /rerouting/.test(route)
      ? "printer"
      : /delegations|transfers|reversals/.test(route)
        ? "user"
        : undefined;
  return kindsByField.find(([fields]) => fields.test(field))?.[1] ?? (isKind(field) ? field : undefined);
}

export const cards = ["C0FFEE01", "C0FFEE02", "C0FFEE03", "C0FFEE04"];

const textsByField: readonly (readonly [RegExp, (drawing: Drawing) => readonly string[]])[] = [
  [/^(password|before|passphrase|secret)$/, () => [password]],
  [/^number$/, () => cards],
  [/^(pin|code)$/, () => ["40719253", "83920617", "57204816"]],
  [/^keys$/, () => ["0#", "#", "*", "1#", "0##"]],
  [/^search$/, () => ["a", "kar", "notes"]],
  [/^(purse|payer|pays)$/, () => ["credit", "credit", "establishment", "department:maths", "activity:trip"]],
  [
    /^(users|id)$/,
    ({ site }) => site.box.scan("/q/user/").flatMap(({ id, roles }) => (roles?.length ? [] : id)),
  ],
  [/^jobs?$/, ({ site }) => site.box.scan("/q/job/").map(({ id }) => id)],
  [
    /^uri$/,
    ({ site }) =>
      ["simulated", "folder"].flatMap((way) => [1, 2, 3].map((n) => `${way}:${site.folder}/${way}-${n}`)),
  ],
  [/^(file|folder)$/, ({ site }) => [`${site.folder}/saved`]],
  [/^(host|server|domain|domains|hosts|what)$/, () => ["nowhere.invalid"]],
  [/^(url|escl|endpoint|publicAddress)$/, () => ["https://nowhere.invalid/in"]],
  [
    /^address$/,
    ({ route }) =>
      /copiers/.test(route) ? ["simulated:one", "simulated:two"] : ["https://nowhere.invalid/in"],
  ],
  [/^month$/, ({ site }) => [0, 31, 62].map((days) => site.dayOf(site.now - days * dayMs).slice(0, 7))],
  [/^(yearStarts|terms)$/, () => ["09-01", "01-01", "02-29", "04-15"]],
  [/^zone$/, () => ["Europe/Paris"]],
  [/^pages$/, () => ["1", "1-2", ""]],
];

const words = ["Streaks", "Open day", "Élodie's", "one", "two"];
const shapedTexts = [...words, "08:00", "17:30", "12-24", "4071", "EUR", "2026-12"];
const amounts = [100, 500, 2_500, 10_000, 10_000, 50_000];

/** Optional fields that are never sent, each group with the reason. */
const omittedFields = [
  // They come from an earlier answer, and would only have the request refused.
  /^(version|after|before|shown|effect|since|upTo|kept|charge|restores|columns|same|again|box|boxes|cards|row)$/,
  // They lead to a device or a file server, or shut the walk's callers out.
  /^(snmp|module|port|servers|networks|directory|cloud|metadata|certificate|logo|passkey|pinNeeded)$/,
];
const isOmitted = (route: string, field: string): boolean =>
  omittedFields.some((fields) => fields.test(field)) || (field === "folder" && route.includes("/scanning"));

export function drawValue(drawing: Drawing, schema: Schema, field = "", siblings: Json = {}): Json {
  const { chance, row } = drawing;
  const choices = schema.anyOf ?? schema.oneOf;
  if (schema.const !== undefined) return schema.const;
  // Other formats take a second each.
  if (field === "as" && schema.enum?.includes("csv") && chance.is(0.9)) return "csv";
  if (schema.enum) return chance.pick(schema.enum);
  if (schema.type === "null") return null;
  if (schema.type === "object") return drawObject(drawing, schema, field);
  if (schema.type === "array") {
    const length = Math.max(schema.minItems ?? 0, chance.pick([0, 1, 1, 1, 2]));
    const items = Array.from({ length }, () => drawValue(drawing, (schema.items ?? {}) as Schema, field));
    return [...new Set(items)];
  }
  if (["string", "number"].includes(typeof row?.[field]) && chance.is(0.8)) return row[field];
  if (choices) return drawValue(drawing, chance.pick(choices) as Schema, field, siblings);
  if (schema.type === "boolean") return chance.is(0.5);
  if (schema.type === "string") return drawText(drawing, schema, field, siblings);
  return drawNumber(drawing, schema, field);
}

function drawObject(drawing: Drawing, schema: Schema, field: string): Json {
  const { chance, route } = drawing;
  const drawn: Json = {};
  if (schema.propertyNames) {
    const key = drawValue(drawing, schema.propertyNames as Schema, field);
    return { [key]: drawValue(drawing, schema.additionalProperties as Schema, key) };
  }
  const fields = Object.entries(schema.properties ?? {});
  const optional = fields
    .map(([name]) => name)
    .filter((name) => !schema.required?.includes(name) && !isOmitted(route, name));
  const count =
    optional.length === 0 ? 0 : chance.pick(schema.required?.length ? [0, 0, 1, 2] : [0, 1, 1, 1, 2, 3]);
  const sent = [...(schema.required ?? []), ...Array.from({ length: count }, () => chance.pick(optional))];
  for (const [name, each] of fields)
    if (sent.includes(name)) drawn[name] = drawValue(drawing, each as Schema, name, drawn);
  return drawn;
}

function drawText(drawing: Drawing, schema: Schema, field: string, siblings: Json): string {
  const { site, chance, route } = drawing;
  if (schema.format === "email") return `${chance.pick(["amelie", "karim", "office"])}@school.invalid`;
  if (schema.format === "date") {
    const days = chance.pick([0, 1, 6, 35, 200, 400]);
    const isPast = chance.is(/^(from|starts|day)$/.test(field) ? 0.7 : 0.1);
    return site.dayOf(site.now + (isPast ? -days : days) * dayMs);
  }
  const kind = findKind(route, field, siblings);
  if (kind) return drawName(site, chance, kind);
  const known = textsByField.find(([fields]) => fields.test(field))?.[1](drawing) ?? [];
  if (known.length > 0) return chance.pick(known);
  if (schema.minLength === undefined && !schema.pattern && chance.is(0.2)) return "";
  const fitting = schema.pattern
    ? shapedTexts.filter((text) => new RegExp(String(schema.pattern), "u").test(text))
    : [];
  return chance.pick(fitting.length > 0 ? fitting : words);
}

function drawNumber({ site, chance }: Drawing, schema: Schema, field: string): number {
  const { minimum = 0, maximum = Number.MAX_SAFE_INTEGER } = schema;
  const unit = String(schema["unit"] ?? "");
  if (field === "year") return Number(site.dayOf().slice(0, 4));
  if (field === "now") return site.now;
  if (/milliseconds/.test(unit) || /^(from|to)$/.test(field))
    return site.now + chance.pick([2, 30, 24 * 40]) * hourMs * (field === "from" ? -1 : 1);
  const isMoney = /ten-thousandths/.test(unit) || /^(amount|price)$/.test(field);
  const usual = isMoney
    ? chance.pick(amounts)
    : chance.pick(maximum >= 1_000 ? [1, 2, 3, 10, 200] : [1, 2, 3]);
  const value = chance.is(0.9) ? usual : chance.pick([0, -usual, 100 * usual]);
  return Math.min(maximum, Math.max(minimum, value));
}
