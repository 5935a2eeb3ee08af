// Finds folders that import each other, directly or through other folders. dependency-cruiser's own check is
// not used, because it cannot ignore the files that list all features, such as daemon/features.ts.
import { featureLists } from "./import-rules.ts";

export const folderCircleRule = {
  name: "no-circle-of-folders",
  comment:
    "These imports lead from a folder back to itself; types count too. Move what both folders need to a lower one, or pass it as an argument.",
} as const;

/** One file's import of another, as paths from the root of the tree. */
export interface Import {
  readonly from: string;
  readonly to: string;
}

/** For each folder, the folders that it imports, each with one import as an example. */
type FolderGraph = ReadonlyMap<string, ReadonlyMap<string, Import>>;

/**
 * For each folder that is part of an import cycle, returns the shortest such cycle, with one example import
 * for each step.
 */
export function findFolderCircles(imports: readonly Import[]): Import[][] {
  const graph = buildFolderGraph(imports.filter(countsForCircles));
  const circles = new Map<string, Import[]>();
  for (const folder of graph.keys()) {
    const circle = findShortestCircle(graph, folder);
    if (!circle) continue;
    const members = circle.map(({ from }) => folderOf(from));
    circles.set(members.sort().join(), circle);
  }
  return [...circles.values()];
}

/**
 * Tells whether an import counts when looking for cycles. Two kinds form cycles by design and are ignored:
 * imports by the files that list every feature, and imports of `daemon/contract.ts`, from which clients take
 * their types.
 */
function countsForCircles({ from, to }: Import): boolean {
  return !new RegExp(featureLists).test(from) && to !== "daemon/contract.ts";
}

/** A file directly in daemon/ or webui/admin/ counts as a folder of its own. Other trees are not checked. */
function folderOf(file: string): string | undefined {
  return /^(daemon\/features|daemon|webui\/admin)\/[^/]+/.exec(file)?.[0];
}

function buildFolderGraph(imports: readonly Import[]): FolderGraph {
  const graph = new Map<string, Map<string, Import>>();
  for (const example of imports) {
    const from = folderOf(example.from);
    const to = folderOf(example.to);
    if (from === undefined || to === undefined || from === to) continue;
    const targets = graph.get(from) ?? new Map<string, Import>();
    graph.set(from, targets.set(to, example));
  }
  return graph;
}

/** Searches breadth first: the loop over `paths` also visits the entries that it adds. */
function findShortestCircle(graph: FolderGraph, start: string): Import[] | undefined {
  const paths = new Map<string, Import[]>([[start, []]]);
  for (const [folder, path] of paths) {
    for (const [target, step] of graph.get(folder) ?? []) {
      if (target === start) return [...path, step];
      if (!paths.has(target)) paths.set(target, [...path, step]);
    }
  }
  return undefined;
}
