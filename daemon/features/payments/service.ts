// The dependencies that the online payment handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { NetworkService } from "#features/network/index.ts";
import type { OnlinePayments } from "./online-payments.ts";

export interface PaymentsService extends Pick<NetworkService, "certificates" | "addresses"> {
  readonly payments: Pick<
    OnlinePayments,
    "offers" | "failure" | "act" | "receive" | "records" | "refunds" | "backlog"
  >;
}

export type PaymentsContext = Core & PaymentsService;
