// The dependencies that the print server handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { JobsService } from "#features/jobs/index.ts";
import type { NetworkService } from "#features/network/index.ts";

export type PrintServersService = Pick<NetworkService, "certificates"> & Pick<JobsService, "upload">;

export type PrintServersContext = Core & PrintServersService;
