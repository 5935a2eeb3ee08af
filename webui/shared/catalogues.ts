// Catalogues that a page has loaded. Replaces `daemon/words/catalogues.ts` wherever pages are built (`webui/vite.config.ts`).
export const catalogues: Record<string, object> = {};

/** Adds sentences to the catalogue of a language. */
export function learn(language: string, words: object): true {
  catalogues[language] = { ...catalogues[language], ...words };
  return true;
}

const whole = Promise.withResolvers<unknown>();

/** Settled once the page has all it can say, beyond its first view too. */
export const allSentences = (): Promise<unknown> => whole.promise;
/** Makes {@link allSentences} wait for the loading of the remaining sentences. */
export const follow = (sentences: Promise<unknown>): void => whole.resolve(sentences);
