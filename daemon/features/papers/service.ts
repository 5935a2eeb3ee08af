// The dependencies that the handler of the papers needs in addition to `Core`.
import type { Core } from "#core.ts";
import type { NetworkService } from "#features/network/index.ts";

export type PapersContext = Core & Pick<NetworkService, "certificates" | "addresses" | "plainDevices">;
