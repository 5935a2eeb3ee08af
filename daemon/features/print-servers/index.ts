// Other print servers: their queues are redirected to a box, or counted from their logs.
import type { PrintServersService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { PrintServersService } from "./service.ts";

export const start = (service: PrintServersService): PrintServersService => service;
