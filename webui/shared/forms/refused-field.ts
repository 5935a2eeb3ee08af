// Finds the label under which a form shows a field that the box has refused, so that no table of names is needed.

export interface LabelledField {
  /** The name to which the field is bound, such as `host` or `rules.0.title`. */
  readonly path: string;
  readonly label: string;
}

const withoutIndexes = (path: string): string => path.replace(/\.\d+(?=\.|$)/g, "");

/**
 * Returns the label of the field that is bound to `refused`, such as `ldap.hosts.1`, or else to its end, `hosts`.
 * Returns undefined if there is no such field, or if several labels fit.
 */
export function findRefusedLabel(fields: readonly LabelledField[], refused: string): string | undefined {
  const wanted = withoutIndexes(refused);
  const exact = fields.filter(({ path }) => withoutIndexes(path) === wanted);
  const found = exact.length > 0 ? exact : fields.filter(({ path }) => wanted.endsWith(`.${path}`));
  const [label, ...others] = new Set(found.map((field) => field.label));
  return (others.length === 0 && label) || undefined;
}
