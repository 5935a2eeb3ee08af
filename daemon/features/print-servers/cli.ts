// All commands of print servers.
export { printServerCommands } from "./cli/print-servers.ts";
