// What the handlers of vouchers need besides the core.
import type { NetworkService } from "../network/index.ts";
import type { Core } from "../../core.ts";

export type VouchersService = Pick<NetworkService, "addresses">;

export type VouchersContext = Core & VouchersService;
