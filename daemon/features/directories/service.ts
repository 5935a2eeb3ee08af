// The dependencies that the directory handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { NetworkService } from "#features/network/index.ts";
import type { ScimUpkeep } from "./scim/scim-upkeep.ts";
import type { SourceRuns } from "./sources/sync-runner.ts";

export interface DirectoriesService extends Pick<NetworkService, "certificates" | "addresses"> {
  /** Applies what is pushed by SCIM. */
  readonly pushes: Pick<ScimUpkeep, "runSoon">;
  /** The LDAP directories and list files from which users are synchronised on a schedule. */
  readonly sources: Pick<
    SourceRuns,
    | "run"
    | "preview"
    | "try"
    | "keepFile"
    | "forgetLogins"
    | "eraseFromLists"
    | "dueGifts"
    | "progress"
    | "problems"
    | "unused"
  >;
}

export type DirectoriesContext = Core & DirectoriesService;
