// Exports what the console must know of a print option, because it imports the pure rules only through this folder.
export { isFinishKind, unsetValue } from "#domain/jobs/options/option-choices.ts";
