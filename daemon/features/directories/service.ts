// The dependencies that the import and directory handlers need in addition to `Core`.

import type { Core } from "../../core.ts";
import type { NetworkService } from "../network/index.ts";
import type { AccountImporter } from "./import/account-importer.ts";
import type { PeopleImporter } from "./import/importer.ts";
import type { SchoolYear } from "./import/school-year.ts";
import type { ImportedPins } from "./imported-pins.ts";
import type { ScimUpkeep } from "./scim/scim-upkeep.ts";
import type { SourceRuns } from "./sources/sync-runner.ts";

export interface DirectoriesService extends Pick<NetworkService, "certificates" | "addresses"> {
  /** Applies what is pushed by SCIM. */
  readonly pushes: Pick<ScimUpkeep, "runSoon">;
  readonly importer: Pick<PeopleImporter, "findRecord" | "preview" | "run" | "past" | "undo">;
  readonly schoolYear: Pick<SchoolYear, "preview" | "run" | "undo">;
  readonly accountImporter: Pick<AccountImporter, "preview" | "run">;
  /** PINs from imported lists that have not been hashed yet. */
  readonly pins: Pick<ImportedPins, "waiting">;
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
    | "sheets"
  >;
}

export type DirectoriesContext = Core & DirectoriesService;
