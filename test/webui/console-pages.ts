// Loads the console's list of pages into Node. Vite compiles its JSX; styles are left out.
import { createRequire } from "node:module";
import { join } from "node:path";
import type { TabTopic } from "#domain/boxes/place-kind.ts";
import type { Key } from "#words/index.ts";

type MenuName = Extract<Key, `menu.${string}`>;

interface Tab {
  readonly key: MenuName;
  readonly topic?: TabTopic;
  readonly segments: readonly {
    readonly at: string;
    readonly service?: string;
    readonly title: MenuName;
    readonly label?: MenuName;
  }[];
  readonly linked?: Tab["segments"];
}

/**
 * The part of `webui/admin/pages.tsx` that tests read. It is declared again here, because that file's types
 * depend on the browser's DOM types.
 */
interface ConsolePages {
  readonly pages: readonly { readonly at: string; readonly help: string; readonly title: string }[];
  readonly records: ConsolePages["pages"];
  readonly heads: readonly { readonly key: MenuName; readonly tabs: readonly Tab[] }[];
  readonly tabs: readonly Tab[];
  /** The pages as the search gets them. */
  readonly namedPages: readonly object[];
  readonly findHelp: (address: string) => string;
  readonly findFix: (code: string, subject: string) => { readonly at: string } | undefined;
}

const root = join(import.meta.dirname, "../../webui");
const emptyStyles = "\0styles";
const withoutStyles = {
  name: "without-styles",
  enforce: "pre",
  resolveId: (id: string) => (id.endsWith(".css") ? emptyStyles : null),
  load: (id: string) => (id === emptyStyles ? "export default {};" : null),
};

/** Loads a module of the console by its path below `webui/admin/`. The caller declares what it reads of it. */
export async function loadConsoleModule<Module>(path: string): Promise<Module> {
  const vite = await import(createRequire(join(root, "package.json")).resolve("vite"));
  const alias = { "#words": join(root, "../daemon/words"), "#features": join(root, "../daemon/features") };
  const config = { root, plugins: [withoutStyles], resolve: { alias } };
  const { module } = await vite.runnerImport(join(root, "admin", path), config);
  return module;
}

/** Kept for the other test files of the process, because compiling the console takes seconds. */
let loaded: ConsolePages | undefined;

export const loadConsolePages = async (): Promise<ConsolePages> => (loaded ??= await compileConsolePages());

async function compileConsolePages(): Promise<ConsolePages> {
  const module = await loadConsoleModule<
    Pick<ConsolePages, "findHelp" | "findFix"> &
      Record<"consolePages" | "recordPages", ConsolePages["pages"]> & {
        filterMenu(may: () => boolean): ConsolePages["heads"];
        listNamedPages(may: () => boolean): object[];
      }
  >("pages.tsx");
  const { consolePages: pages, recordPages: records, findHelp, findFix } = module;
  const heads = module.filterMenu(() => true);
  const tabs = heads.flatMap((head) => head.tabs);
  return { pages, records, heads, tabs, namedPages: module.listNamedPages(() => true), findHelp, findFix };
}
