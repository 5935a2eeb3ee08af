// Says where the time of a processor profile went, for those who have no viewer at hand.
import { readFile } from "node:fs/promises";
import type { Profiler } from "node:inspector";

const shownFunctions = 20;

/** Lists the functions with the largest share of the samples, without and with what they call. */
export async function summarizeProfile(file: string): Promise<string> {
  const { nodes }: Profiler.Profile = JSON.parse(await readFile(file, "utf8"));
  const nodesById = new Map(nodes.map((node) => [node.id, node]));
  const own = new Map<string, number>();
  const withCallees = new Map<string, number>();
  const visit = (id: number, callers: readonly string[]): number => {
    const { callFrame, hitCount = 0, children = [] } = nodesById.get(id) as Profiler.ProfileNode;
    const name = callFrame.functionName || `(in ${callers.findLast((caller) => !caller.startsWith("("))})`;
    if (name === "(idle)") return 0;
    const hits = children.reduce((sum, child) => sum + visit(child, [...callers, name]), hitCount);
    own.set(name, (own.get(name) ?? 0) + hitCount);
    if (!callers.includes(name)) withCallees.set(name, (withCallees.get(name) ?? 0) + hits);
    return hits;
  };
  const total = visit(nodes[0]?.id ?? 1, []);
  const listLargest = (hitsByName: ReadonlyMap<string, number>): string =>
    [...hitsByName]
      .toSorted(([, a], [, b]) => b - a)
      .slice(0, shownFunctions)
      .map(([name, hits]) => `${name} ${Math.round((100 * hits) / total)} %`)
      .join(", ");
  return `  itself: ${listLargest(own)}\n  with callees: ${listLargest(withCallees)}`;
}
