// The dependencies that the SCIM server and the handlers need in addition to `Core`.
import type { Core } from "#core.ts";
import type { NetworkService } from "#features/network/index.ts";
import type { ScimUpkeep } from "./scim-upkeep.ts";

export interface ScimService extends Pick<NetworkService, "certificates" | "addresses"> {
  /** Applies what is pushed. */
  readonly pushes: Pick<ScimUpkeep, "runSoon">;
}

export type ScimContext = Core & ScimService;
