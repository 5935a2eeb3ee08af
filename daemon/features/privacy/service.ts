// What the handlers of personal data need besides the core.

import type { Core } from "../../core.ts";
import type { NetworkService } from "../network/index.ts";
import type { Privacy } from "./privacy.ts";

export interface PrivacyService extends Pick<NetworkService, "certificates" | "addresses"> {
  readonly privacy: Pick<Privacy, "clearRows" | "applySoon" | "erase" | "fileOf">;
}

export type PrivacyContext = Core & PrivacyService;
