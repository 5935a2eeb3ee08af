// All commands of imported lists.
export { parseReadingOptions, withReadingOptions } from "./cli/list-reading.ts";
export { importCommand } from "./cli/imports.ts";
export { schoolYearCommand } from "./cli/school-year.ts";
