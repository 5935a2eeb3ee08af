// What the handlers of imported lists need in addition to `Core`.
import type { Core } from "../../core.ts";
import type { AccountImporter } from "./account-importer.ts";
import type { ImportedPins } from "./imported-pins.ts";
import type { PeopleImporter } from "./importer.ts";
import type { SchoolYear } from "./school-year.ts";

export interface ListsService {
  readonly importer: Pick<PeopleImporter, "findRecord" | "preview" | "run" | "past" | "undo">;
  readonly schoolYear: Pick<SchoolYear, "preview" | "run" | "undo">;
  readonly accountImporter: Pick<AccountImporter, "preview" | "run">;
  /** PINs from imported lists that have not been hashed yet. */
  readonly pins: Pick<ImportedPins, "waiting">;
}

export type ListsContext = Core & ListsService;
