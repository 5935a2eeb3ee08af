// All commands of payments.
export { paymentCommands } from "./cli/payments.ts";
