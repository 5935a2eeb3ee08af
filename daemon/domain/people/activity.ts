// How an activity (a project or cost centre) is shown: by its code, its title and its client.
import { defined } from "../defined.ts";
import type { Unit } from "./organisational-unit.ts";

export interface ActivityDescription {
  /** The key under which jobs, people and budgets store the activity. */
  readonly name: string;
  /** What people type and accountants read. It is the name if the activity has no code of its own. */
  readonly code: string;
  /** It is the name if the activity has no title, and may thus equal `code`. */
  readonly title: string;
  readonly client?: string;
  readonly closed?: true;
}

type Described = Pick<Unit, "name" | "code" | "title" | "client"> & { readonly closed?: boolean };

/** Pass `{ name }` for an activity that has no record. */
export const describeActivity = ({ name, code, title, client, closed }: Described): ActivityDescription => ({
  name,
  code: code ?? name,
  title: title ?? name,
  ...defined({ client }),
  ...(closed ? { closed } : {}),
});

/** Names an activity in one line, such as "2421 · Library". */
export function labelActivity(unit: Described): string {
  const { code, title } = describeActivity(unit);
  return code === title ? code : `${code} · ${title}`;
}
