// The print room feature: print orders that staff quote a price for and finish. The feature starts no
// background tasks, and its request handlers need only the shared `Core` services.

export { handlers } from "./handlers.ts";
