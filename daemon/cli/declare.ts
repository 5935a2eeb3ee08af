// What a feature needs to declare its commands. `command.ts` explains a declaration.
export type { Arguments, Fields } from "./argument-types.ts";
export { type Answer, type Command, command, noun } from "./command.ts";
export { type Context, flattenLines, type Lines, type Output, type Say, type Settings } from "./context.ts";
export {
  amount,
  choice,
  dryRunOption,
  flag,
  type Help,
  keyOption,
  numeric,
  type Option,
  onlyIfSet,
  onOrOff,
  parseAmount,
  parsePairs,
  reasonOption,
  text,
  textFile,
  texts,
  upload,
} from "./options.ts";
export { previewRequest } from "./previews.ts";
export type { Column, Pair } from "./text-columns.ts";
export { UsageError, usageError } from "./usage-error.ts";
