// People from lists and directories: imports, a new school year, and sources that are read on a schedule.
import type { OpenLedger } from "../../books/ledger-reader.ts";
import type { StartupCore } from "../../core.ts";
import type { DirectoriesService } from "./service.ts";
import { ListPins } from "./list-pins.ts";
import { ImportRecords } from "./import/import-records.ts";
import { join } from "node:path";
import type { CommandId } from "../../domain/ids.ts";
import { PeopleImporter } from "./import/importer.ts";
import { SourceRuns } from "./sources/runs.ts";
import { AccountImporter } from "./import/account-importer.ts";
import { SchoolYear } from "./import/school-year.ts";

export { handlers } from "./handlers.ts";
export type { DirectoriesService } from "./service.ts";
export { sourceDirectories } from "./source-directories.ts";
export { userIdOf } from "./sources/person-id.ts";
export { together } from "./import/together.ts";
export { problemSentence } from "./source-view.ts";

interface DirectoriesNeeds {
  readonly ledger: OpenLedger;
}

export function start(core: StartupCore, { ledger }: DirectoriesNeeds): DirectoriesService {
  const { data, config, clock, log, shutdown } = core;
  const pins = new ListPins({ ...core, log: log.child("people") });
  shutdown.add("PINs of lists", pins.start());
  const parts = {
    ...core,
    pins,
    records: new ImportRecords(join(data, "imports")),
    isBooked: (id: CommandId) => ledger.books.findCommand(id).length > 0,
    caughtUp: () => ledger.keeper.caughtUp(),
  };
  const importer = new PeopleImporter(parts);
  const sources = new SourceRuns({
    ...parts,
    log: log.child("sources"),
    folder: join(data, "lists"),
    mayRead: core.role !== "observer",
    language: () => config.language,
  });
  shutdown.add("sources", sources.start());
  return {
    importer,
    accountImporter: new AccountImporter(parts),
    schoolYear: new SchoolYear({ ...parts, importer, now: () => clock.now() }),
    sources,
    pins,
  };
}
