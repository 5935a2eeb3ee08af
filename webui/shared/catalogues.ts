// The translations that the page has loaded so far. In the web build this file replaces
// `daemon/words/catalogues.ts` (see `webui/vite.config.ts`).
export const catalogues: Record<string, object> = {};

/** Adds translations to a language's catalogue. */
export function extendCatalogue(language: string, words: object): true {
  catalogues[language] = { ...catalogues[language], ...words };
  return true;
}

const fullyLoaded = Promise.withResolvers<unknown>();

/** Resolves once all translations are loaded, not only those that the first screen needs. */
export const whenCatalogueLoaded = (): Promise<unknown> => fullyLoaded.promise;
/** Makes {@link whenCatalogueLoaded} wait for this promise, which loads the remaining translations. */
export const trackCatalogueLoading = (loading: Promise<unknown>): void => fullyLoaded.resolve(loading);
