// All commands of directories.
export { sourceCommands } from "./cli/sources.ts";
