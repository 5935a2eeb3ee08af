// Loads modules of the pages that run in Node as they are, but whose types depend on the browser's.
import { registerHooks } from "node:module";
import { fill, type Key } from "#words/index.ts";

// The package.json of the pages cannot point to the daemon's words, so they are looked up from here.
registerHooks({
  resolve: (name, context, next) =>
    next(name, /^#(words|features)\//.test(name) ? { ...context, parentURL: import.meta.url } : context),
});

/** Loads a module by its path below `webui/`. The caller declares what it reads of it. */
export const loadPlainModule = <Module>(path: string): Promise<Module> => import(`#webui/${path}`);

/** The English catalogue, with amounts, dates and printers in forms that a test can recognise. */
export const words = {
  language: "en",
  say: (key: Key, values: Record<string, string | number> = {}): string => fill("en", key, values),
  money: (amount: number): string => `€${(amount / 10_000).toFixed(2)}`,
  date: (at: number): string => `day ${at}`,
  printerName: (name: string): string => name.toUpperCase(),
} as const;
export type TestWords = typeof words;
