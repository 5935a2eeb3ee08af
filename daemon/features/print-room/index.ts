// The print room: orders that staff quote and finish. It starts nothing, and its handlers need only the core.

export { handlers } from "./handlers.ts";
