// The dependencies that the directory handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { Source } from "#domain/people/user-source.ts";
import type { NetworkService } from "#features/network/index.ts";
import type { SourceView } from "./routes/sources.ts";
import type { PushedReader } from "./sources/source-opening.ts";
import type { SourceRuns } from "./sources/sync-runner.ts";

export interface DirectoriesService extends Pick<NetworkService, "certificates" | "addresses"> {
  readonly pushedSources?: PushedSources;
  /** The LDAP directories and list files from which users are synchronised on a schedule. */
  readonly sources: Pick<
    SourceRuns,
    | "run"
    | "runDue"
    | "rehearse"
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

/** Reads and describes the sources that push their people. The extra `scim` supplies it. */
export interface PushedSources extends PushedReader {
  describe(
    context: Core & Pick<NetworkService, "certificates" | "addresses">,
    source: Source,
  ): Pick<SourceView, "scim" | "pushing">;
}

export type DirectoriesContext = Core & DirectoriesService;
