// Measures the gzipped size of the scripts that a page loads first, and lists their largest parts.
import { gzipSync } from "node:zlib";
import type { Plugin } from "vite";

export interface Weight {
  readonly face: string;
  readonly bytes: number;
  /** The largest packages and source files, in bytes before minification and compression. */
  readonly largest: readonly (readonly [what: string, bytes: number])[];
}

const maxListed = 12;

interface Chunk {
  readonly code: string;
  readonly imports: readonly string[];
  readonly facadeModuleId: string | null;
  readonly modules: Readonly<Record<string, { readonly renderedLength: number }>>;
}

/**
 * Vite plugin that writes `dist/.weight-APP.json` for each app, which `test/runner/budgets.ts` compares with
 * the size limits.
 */
export function weightsPlugin(): Plugin {
  return {
    name: "quoin-weights",
    generateBundle: {
      order: "post",
      handler(_options, bundle) {
        // Every browser also loads the gate (`webui/browsers/notice.ts`).
        const gate = Object.values(bundle).find(({ fileName }) => fileName.startsWith("assets/gate-"));
        const chunks = new Map(
          Object.values(bundle).flatMap((file) =>
            file.type === "chunk" ? [[file.fileName, file as Chunk]] : [],
          ),
        );
        for (const chunk of chunks.values()) {
          const face = /webui\/(\w+)\/index\.html$/.exec(chunk.facadeModuleId ?? "")?.[1];
          if (face === undefined) continue;
          if (gate?.type !== "asset") throw new Error(`the gate of ${face} is not found among its scripts`);
          this.emitFile({
            type: "asset",
            fileName: `.weight-${face}.json`,
            source: JSON.stringify(measureWeight(face, chunk, chunks, String(gate.source))),
          });
        }
      },
    },
  };
}

function measureWeight(face: string, entry: Chunk, chunks: ReadonlyMap<string, Chunk>, gate: string): Weight {
  const included = new Set<Chunk>();
  const include = (chunk: Chunk | undefined): void => {
    if (!chunk || included.has(chunk)) return;
    included.add(chunk);
    for (const name of chunk.imports) include(chunks.get(name));
  };
  include(entry);
  // Every page also loads the translations for its first screen. Count the French ones, which are longer than
  // the English.
  const isFirstCatalogue = (chunk: Chunk | undefined): boolean => chunk?.facadeModuleId === "words:first/fr";
  const catalogueChunk = [...chunks.values()].find(isFirstCatalogue);
  if (!catalogueChunk) throw new Error(`the first sentences of ${face} are not found among its scripts`);
  include(catalogueChunk);
  const parts = new Map<string, number>();
  for (const { modules } of included)
    for (const [id, { renderedLength }] of Object.entries(modules))
      parts.set(partNameOf(id), (parts.get(partNameOf(id)) ?? 0) + renderedLength);
  return {
    face,
    bytes: [...included, { code: gate }].reduce(
      (sum, { code }) => sum + gzipSync(code, { level: 9 }).length,
      0,
    ),
    largest: [...parts].sort((a, b) => b[1] - a[1]).slice(0, maxListed),
  };
}

/**
 * Returns the name under which a module's size is reported: its npm package, its Mantine component, or its
 * source file.
 */
function partNameOf(id: string): string {
  const inPackage = /.*node_modules\/(@mantine\/core\/esm\/\w+\/\w+|(?:@[^/]+\/)?[^/]+)/.exec(id)?.[1];
  return (
    inPackage?.replace("/esm/components", "") ??
    id.replace(/^.*?\/((?:webui|daemon)\/)/, "$1").replace(/\?.*$/, "")
  );
}
