// Finds the field of a form that the box has refused, so that no table of names is needed.

export interface FieldFacts {
  /** The name to which the field is bound, such as `host` or `rules.0.title`, or else empty. */
  readonly path: string;
  readonly value: string;
}

interface Refused {
  readonly code: string;
  readonly with: { readonly field?: string; readonly name?: string | number };
  /** The parameters, query and body of the request, in one object. */
  readonly sent: unknown;
}

/** The refusals that are about one field without naming it. */
const fieldsByCode: readonly (readonly [RegExp, string])[] = [
  [/^voucher-(unknown|used|over)$|code-(wrong|refused)$|^registration-code$/, "code"],
  [/^password-(common|of-slip)$/, "password"],
  [/^(password|pin)-wrong$/, "secret"],
  [/^card-taken$/, "number"],
];

const withoutIndexes = (path: string): string => path.replace(/\.\d+(?=\.|$)/g, "");

/** Goes by the field's name, or else by the refused value. Returns undefined unless exactly one field fits. */
export function findRefusedField<Field extends FieldFacts>(
  fields: readonly Field[],
  { code, with: facts, sent }: Refused,
): Field | undefined {
  const named = facts.field ?? fieldsByCode.find(([codes]) => codes.test(code))?.[1];
  const refusedValue =
    named?.split(".").reduce((part, name) => Object(part)[name], sent) ??
    (code === "no-such-thing" || code === "already-exists" ? facts.name : undefined);
  const text = typeof refusedValue === "object" ? "" : String(refusedValue ?? "").toLowerCase();
  const wanted = withoutIndexes(named ?? "");
  const tests: ((field: Field) => boolean)[] = [
    ({ path }) => path === named,
    ({ path }) => path !== "" && withoutIndexes(path) === wanted,
    ({ value }) => text !== "" && value.trim().toLowerCase() === text,
    ({ path }) => path !== "" && wanted.endsWith(`.${path}`),
    // A field may hold a list, of which one entry was refused.
    ({ value }) =>
      text !== "" &&
      wanted !== named &&
      value
        .toLowerCase()
        .split(/[\s,;]+/)
        .includes(text),
    () => named !== undefined && fields.length === 1,
  ];
  return tests.map((test) => fields.filter(test)).find((found) => found.length === 1)?.[0];
}
