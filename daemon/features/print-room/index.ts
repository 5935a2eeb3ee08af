// The print room feature: print orders that staff quote a price for and finish.

export { handlers } from "./handlers.ts";
