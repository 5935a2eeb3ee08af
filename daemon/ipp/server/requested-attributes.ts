// Selects the attributes that a client asked for in `requested-attributes` (RFC 8011 §4.2.5.1). A value is
// computed only when it is requested.
import { findAttribute, textsOf } from "#ipp-protocol/build.ts";
import type { Attribute, Group } from "#ipp-protocol/message.ts";

/**
 * Declares one attribute: `kind` is the group it belongs to, and `build` computes it, returning undefined if
 * it does not apply.
 */
export interface AttributeDeclaration<Subject, Kind extends string> {
  readonly name: string;
  readonly kind: Kind;
  readonly build: (subject: Subject) => Attribute | undefined;
}

/**
 * Computes the requested attributes, or `defaultNames` if the request names none. `all` covers everything
 * except attributes of kind `explicit`, which must be requested by name.
 */
export function selectAttributes<Subject, Kind extends string>(
  operation: Group,
  defaultNames: readonly string[],
  declarations: readonly AttributeDeclaration<Subject, Kind | "explicit">[],
  subject: Subject,
): readonly Attribute[] {
  const names = new Set(
    findAttribute(operation, "requested-attributes") === undefined
      ? defaultNames
      : textsOf(operation, "requested-attributes"),
  );
  const wantsAll = names.has("all");
  return declarations
    .filter(({ name, kind }) => names.has(name) || (kind !== "explicit" && (wantsAll || names.has(kind))))
    .map(({ build }) => build(subject))
    .filter((attribute) => attribute !== undefined);
}
