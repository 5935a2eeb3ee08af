// What the handlers of notifications need besides the core.
import type { NetworkService } from "../network/index.ts";
import type { PrintersService } from "../printers/index.ts";
import type { Cluster } from "../../boxes/boxes-service.ts";
import type { Core } from "../../core.ts";

export interface NotificationsService
  extends Pick<NetworkService, "certificates" | "addresses">,
    Pick<PrintersService, "printers"> {
  readonly cluster: Cluster;
}

export type NotificationsContext = Core & NotificationsService;
