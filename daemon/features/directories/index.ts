// Brings users in from spreadsheet files and LDAP directories: one-time imports, the start of a school year,
// and scheduled synchronisation.

import { join } from "node:path";
import type { OpenLedger } from "../../books/ledger-reader.ts";
import type { StartupCore } from "../../core.ts";
import type { CommandId } from "../../domain/ids.ts";
import { AccountImporter } from "./import/account-importer.ts";
import { PeopleImporter } from "./import/importer.ts";
import { SchoolYear } from "./import/school-year.ts";
import { ImportRecords } from "./import/undo-records.ts";
import { ImportedPins } from "./imported-pins.ts";
import { ScimUpkeep } from "./scim/scim-upkeep.ts";
import type { DirectoriesService } from "./service.ts";
import { SourceRuns } from "./sources/sync-runner.ts";

export { handlers } from "./handlers.ts";
export { forEachConcurrently } from "./import/concurrency.ts";
export { createPasswordDirectories } from "./ldap-password-check.ts";
export { listEndingSecrets } from "./cloud-findings.ts";
export { listPushedAbout } from "./scim/scim-reader.ts";
export { addScimServer } from "./scim/scim-server.ts";
export type { DirectoriesService } from "./service.ts";
export { trySavedSource } from "./source-setup.ts";
export { describeSourceProblem } from "./source-view.ts";
export { deriveUserId } from "./sources/person-id.ts";

interface DirectoriesNeeds extends Pick<DirectoriesService, "certificates" | "addresses"> {
  readonly ledger: OpenLedger;
}

export function start(core: StartupCore, { ledger, ...network }: DirectoriesNeeds): DirectoriesService {
  const { data, config, clock, log, shutdown } = core;
  const pins = new ImportedPins({ ...core, log: log.child("people") });
  shutdown.add("PINs of lists", pins.start());
  const parts = {
    ...core,
    pins,
    records: new ImportRecords(join(data, "imports")),
    isBooked: (id: CommandId) => ledger.books.findCommand(id).length > 0,
    hasPrintedSince: ledger.books.hasPrintedSince,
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
  const pushes = new ScimUpkeep({ ...core, sources, log: log.child("sources") });
  shutdown.add("SCIM", pushes.start());
  return {
    ...network,
    pushes,
    importer,
    accountImporter: new AccountImporter({ ...parts, language: config.language }),
    schoolYear: new SchoolYear({ ...parts, importer, now: () => clock.now() }),
    sources,
    pins,
  };
}
