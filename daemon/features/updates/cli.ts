// All commands of updates.
export { stickCommand } from "./cli/stick.ts";
export { updateCommand } from "./cli/updates.ts";
