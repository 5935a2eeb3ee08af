// The loaders of an app's translations. `webui/catalogue-parts.ts` fills this table during the build.
import type { Language } from "#words/index.ts";

/** The texts that an app's first screen needs, or the others. */
export type CataloguePart = "first" | "rest";

/** Loads texts by language: those of the reader's, and in English those that it lacks. */
type Loader = () => Promise<{ readonly words: Readonly<Record<Language, object>> }>;

export const catalogueLoaders: Readonly<Record<Language, Readonly<Record<CataloguePart, Loader>>>> = {};
