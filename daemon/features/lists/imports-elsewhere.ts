// Counts the imports that can be undone at the other boxes. An import's record names people and says what an undo
// will change, so it stays at the box that made it, and no box acts on another's.
import { z } from "zod";
import type { ClusterAccess } from "#boxes/engine.ts";
import { readJson } from "#boxes/voters/voter-calls.ts";
import type { Core } from "#core.ts";
import type { RoleScope } from "#domain/people/user.ts";
import type { ImportRecords } from "./undo-records.ts";

const path = "import-count";
const answer = z.object({ n: z.int() });
const timeoutMs = 2_000;

/** Leaves out the boxes that have none within the caller's scope, are silent, or do not know the question. */
export type CountImportsElsewhere = (
  caller: Pick<Core, "accounting" | "box" | "scope">,
) => Promise<{ box: string; n: number }[]>;

/** Serves this box's count, and returns the means to ask for those of the others. */
export function connectImportCounts(
  clustered: ClusterAccess | undefined,
  records: Pick<ImportRecords, "past">,
): CountImportsElsewhere {
  clustered?.peers.serve(path, async ({ body }) => {
    const { reach } = await readJson<{ reach?: RoleScope }>(body);
    return { body: { n: (await records.past(reach)).length } };
  });
  return async ({ accounting, box, scope }) => {
    if (!clustered) return [];
    const counts = accounting
      .query({ name: "boxes" })
      .filter(({ id, removed }) => id !== box && !removed && !clustered.neighbours.of(id)?.silent)
      .map(({ id, name }) =>
        clustered.peers
          .call(id, path, { body: { reach: scope?.reach }, timeoutMs })
          .then(async (reply) => ({ box: name, n: answer.parse(await reply.json()).n }))
          .catch(() => ({ box: name, n: 0 })),
      );
    return (await Promise.all(counts)).filter(({ n }) => n > 0);
  };
}
