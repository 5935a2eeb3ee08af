// Warns an administrator who sets something for a group, when the name is that of a department only.
import type { Context } from "#cli/declare.ts";

/** Returns one line that says how to make the department a group, or none. */
export async function hintAtDepartment({ client, say }: Context, name: string): Promise<string[]> {
  const countMembers = (kind: "group" | "department"): Promise<number> =>
    client.call("GET /api/v1/users", { query: { limit: 1, [kind]: name } }).then(
      ({ total }) => total,
      // The change is saved, so a caller who may not list people only goes without the hint.
      () => 0,
    );
  const isDepartmentOnly = (await countMembers("department")) > 0 && (await countMembers("group")) === 0;
  return isDepartmentOnly ? [say("cli.no-such-group", { name })] : [];
}
