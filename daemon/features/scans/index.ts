// Scans: received by eSCL, FTP and mail, kept encrypted, and delivered.

import type { StartupCore } from "#core.ts";
import { type ScansStart, type StartedScans, startScans } from "./start-scans.ts";

export { handlers } from "./handlers.ts";
export type { ScannerSignIn } from "./scan-evidence.ts";
export type { Scan } from "./scan-store.ts";
export {
  createScannerGateway,
  findScannerAt,
  findSendingScanner,
  isForAnotherBox,
  takeMailedScans,
} from "./scanner-mail.ts";
export type { ScansService } from "./service.ts";
export type { StartedScans };

type ScansNeeds = Pick<ScansStart, "printing" | "visits" | "stay" | "copiers" | "others">;

export const start = (core: StartupCore, needs: ScansNeeds): Promise<StartedScans> =>
  startScans({ ...core, ...needs });
