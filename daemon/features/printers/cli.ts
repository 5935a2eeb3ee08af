// All commands of printers, queues and prices.

export { priceCommands } from "./cli/prices.ts";
export { printerCommands, printerLabel } from "./cli/printers.ts";
export { queueCommands } from "./cli/queues.ts";
