// Scans: received by eSCL, FTP and mail, kept encrypted, and delivered.
import { type ScansStart, startScans } from "./start-scans.ts";
import type { StartupCore } from "../../core.ts";
import type { ScansService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { ScansService } from "./service.ts";
export { faxGateway } from "./internet-faxes.ts";
export { scannerOf, takeMailedScans } from "./mail-scans.ts";
export type { Scan } from "./scan-store.ts";

type ScansNeeds = Pick<ScansStart, "printing" | "visits" | "stay" | "others">;

export const start = async (core: StartupCore, needs: ScansNeeds): Promise<ScansService> => ({
  scans: await startScans({ ...core, ...needs }),
});
