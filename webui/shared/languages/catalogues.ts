// The translations that the page has loaded so far. In the web build this file replaces
// `daemon/words/catalogues.ts` (see `webui/vite.config.ts`).
export const catalogues: Record<string, object> = {};

export const catalogueOf = (language: string): object => catalogues[language] ?? {};

/** Adds translations, given by language, to those already loaded. */
export function extendCatalogues(added: Readonly<Record<string, object>>): void {
  for (const [language, words] of Object.entries(added))
    catalogues[language] = { ...catalogueOf(language), ...words };
}

const fullyLoaded = Promise.withResolvers<unknown>();

/** Resolves once all translations are loaded, not only those that the first screen needs. */
export const whenCatalogueLoaded = (): Promise<unknown> => fullyLoaded.promise;
/** Makes {@link whenCatalogueLoaded} wait for this promise, which loads the remaining translations. */
export const trackCatalogueLoading = (loading: Promise<unknown>): void => fullyLoaded.resolve(loading);
