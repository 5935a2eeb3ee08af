// All commands of directories.
export { importCommand } from "./cli/imports.ts";
export { schoolYearCommand } from "./cli/school-year.ts";
export { sourceCommands } from "./cli/sources.ts";
