// What the handlers of vouchers need besides the core.

import type { Core } from "../../core.ts";
import type { NetworkService } from "../network/index.ts";

export type VouchersService = Pick<NetworkService, "addresses">;

export type VouchersContext = Core & VouchersService;
