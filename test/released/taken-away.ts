// Compares two interfaces: what a program written for the former one no longer finds, or must newly give, in the present one.
import { isDeepStrictEqual } from "node:util";
import type { Content, Method, Operation, Parameter, Schema } from "../../daemon/http/openapi-document.ts";
import type { Interface } from "./interface.ts";

/** `taken`: a request or a setting, which goes on taking what it took. `given`: an answer, which goes on holding what it held. */
type Way = "taken" | "given";
type Schemas = Readonly<Record<string, Schema>>;

/** One sentence for each thing; none: the interface only grew. */
export function takenAway(former: Interface, present: Interface): string[] {
  return [
    ...routes(former.api, present.api),
    ...commands(former.commands, present.commands),
    ...new Comparison({}, {}).schemas(former.settings, present.settings, "settings", "taken"),
  ];
}

function* commands(former: Interface["commands"], present: Interface["commands"]): Iterable<string> {
  for (const [name, options] of Object.entries(former)) {
    const now = present[name];
    if (now === undefined) yield `quoin ${name} is gone`;
    else for (const option of options) if (!now.includes(option)) yield `quoin ${name} has no ${option}`;
  }
}

function* routes(former: Interface["api"], present: Interface["api"]): Iterable<string> {
  const comparison = new Comparison(former.components.schemas, present.components.schemas);
  for (const [path, methods] of Object.entries(former.paths)) {
    for (const [method, operation] of Object.entries(methods)) {
      const now = present.paths[path]?.[method as Method];
      const name = `${method.toUpperCase()} ${path}`;
      if (now === undefined) yield `${name} is gone`;
      else yield* comparison.operations(operation, now, name);
    }
  }
}

const answerOf = ({ responses }: Operation): Content => responses["200"]?.content ?? {};

class Comparison {
  readonly #former: Schemas;
  readonly #present: Schemas;

  constructor(former: Schemas, present: Schemas) {
    this.#former = former;
    this.#present = present;
  }

  *operations(former: Operation, present: Operation, name: string): Iterable<string> {
    const who = former["x-quoin-who"];
    const whoNow = present["x-quoin-who"];
    if (whoNow !== who && whoNow !== "anyone") yield `${name} was for ${who} and is for ${whoNow}`;
    yield* this.#parameters(former.parameters, present.parameters, name);
    if (former.requestBody === undefined && present.requestBody?.required) yield `${name} needs a body`;
    yield* this.#contents(
      former.requestBody?.content ?? {},
      present.requestBody?.content ?? {},
      `${name} body`,
      "taken",
    );
    yield* this.#contents(answerOf(former), answerOf(present), `${name} answer`, "given");
  }

  *#parameters(former: readonly Parameter[], present: readonly Parameter[], name: string): Iterable<string> {
    const named = (all: readonly Parameter[], one: Parameter) =>
      all.find((other) => other.name === one.name && other.in === one.in);
    for (const one of former) {
      const now = named(present, one);
      if (now === undefined) yield `${name} takes no ${one.name}`;
      else yield* this.schemas(one.schema, now.schema, `${name} ${one.name}`, "taken");
    }
    for (const one of present)
      if (one.required && !named(former, one)?.required) yield `${name} needs ${one.name}`;
  }

  *#contents(former: Content, present: Content, name: string, way: Way): Iterable<string> {
    for (const [type, { schema }] of Object.entries(former)) {
      const now = present[type];
      if (now === undefined) yield `${name} is no ${type}`;
      else yield* this.schemas(schema, now.schema, name, way);
    }
  }

  /** `inside`: the shapes around this one, which may hold themselves. */
  *schemas(
    former: Schema,
    present: Schema,
    name: string,
    way: Way,
    inside: readonly Schema[] = [],
  ): Iterable<string> {
    const before = resolved(former, this.#former);
    const now = resolved(present, this.#present);
    if (before === undefined || now === undefined || inside.includes(before)) return;
    const choices = choicesOf(before);
    const choicesNow = choicesOf(now);
    if (choices.length === 1 && choicesNow.length === 1)
      return yield* this.#one(before, now, name, way, [...inside, before]);
    const around = choices[0] === before ? inside : [...inside, before];
    const fits = (one: Schema, other: Schema): boolean =>
      [...this.schemas(one, other, name, way, around)].length === 0;
    const isGone = choices.some((choice) => !choicesNow.some((other) => fits(choice, other)));
    const isUnknown =
      way === "given" && choices.length === 1 && !choicesNow.every((other) => fits(before, other));
    if (isGone || isUnknown) yield `${name} is another choice of shapes`;
  }

  *#one(
    former: Schema,
    present: Schema,
    name: string,
    way: Way,
    inside: readonly Schema[],
  ): Iterable<string> {
    const isWhole = way === "given" && former.type === "number" && present.type === "integer";
    const isWider = way === "taken" && former.type === "integer" && present.type === "number";
    if (
      former.type !== undefined &&
      present.type !== undefined &&
      !isDeepStrictEqual(former.type, present.type) &&
      !isWhole &&
      !isWider
    )
      return yield `${name} was ${former.type} and is ${present.type}`;
    for (const [field, schema] of Object.entries(former.properties ?? {})) {
      const now = present.properties?.[field];
      if (now !== undefined) yield* this.schemas(schema, now, `${name}.${field}`, way, inside);
      else if (way === "given" || present.additionalProperties === false) yield `${name}.${field} is gone`;
    }
    const asked = former.required ?? [];
    const surely = present.required ?? [];
    if (way === "given")
      for (const field of asked)
        if (present.properties?.[field] && !surely.includes(field)) yield `${name}.${field} may be absent`;
    if (way === "taken")
      for (const field of surely) if (!asked.includes(field)) yield `${name}.${field} is required`;
    if (way === "taken") yield* narrower(former, present, name);
    if (former.items !== undefined && present.items !== undefined)
      yield* this.schemas(former.items, present.items, `${name}[]`, way, inside);
  }
}

const choicesOf = (schema: Schema): readonly Schema[] => schema.anyOf ?? schema.oneOf ?? [schema];

/** undefined: it refers to nothing but itself. */
function resolved(schema: Schema, schemas: Schemas): Schema | undefined {
  const passed = new Set<string>();
  let found: Schema | undefined = schema;
  while (found?.$ref !== undefined) {
    const id: string = found.$ref.split("/").at(-1) ?? "";
    if (passed.has(id)) return undefined;
    passed.add(id);
    found = schemas[id];
  }
  return found;
}

const valuesOf = ({ const: only, enum: several }: Schema): readonly unknown[] | undefined =>
  only === undefined ? several : [only];

/** Values that were accepted and are refused now. */
function* narrower(former: Schema, present: Schema, name: string): Iterable<string> {
  const before = valuesOf(former);
  const now = valuesOf(present);
  const refused = now === undefined ? [] : (before ?? []).filter((value) => !now.includes(value));
  if (refused.length > 0) yield `${name} takes no ${refused.join(", ")}`;
  if (before === undefined && now !== undefined) yield `${name} takes only ${now.join(", ")}`;
  for (const limit of ["maxLength", "maximum", "maxItems"] as const)
    if ((present[limit] ?? Number.POSITIVE_INFINITY) < (former[limit] ?? Number.POSITIVE_INFINITY))
      yield `${name} has a lower ${limit}`;
  for (const limit of ["minLength", "minimum", "minItems"] as const)
    if ((present[limit] ?? Number.NEGATIVE_INFINITY) > (former[limit] ?? Number.NEGATIVE_INFINITY))
      yield `${name} has a higher ${limit}`;
}
