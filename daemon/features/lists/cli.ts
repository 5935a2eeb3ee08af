// All commands of imported lists.
export { readingOptions } from "./cli/list-reading.ts";
export { importCommand } from "./cli/imports.ts";
export { schoolYearCommand } from "./cli/school-year.ts";
