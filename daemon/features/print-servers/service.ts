// The dependencies that the print server handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { JobsService } from "#features/jobs/index.ts";
import type { NetworkService } from "#features/network/index.ts";
import type { Inspection } from "#printing/documents/inspect/inspector-pool.ts";

export interface PrintServersService
  extends Pick<NetworkService, "certificates">,
    Pick<JobsService, "upload"> {
  /** Counts the pages of a document. */
  readonly inspect: Inspection["inspect"];
}

export type PrintServersContext = Core & PrintServersService;
