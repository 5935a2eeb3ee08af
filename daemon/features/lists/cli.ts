// All commands of imported lists.

export { importCommand } from "./cli/imports.ts";
export { readingOptions } from "./cli/list-reading.ts";
export { schoolYearCommand } from "./cli/school-year.ts";
