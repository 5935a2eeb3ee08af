// The dependencies that the personal data handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { NetworkService } from "#features/network/index.ts";
import type { Privacy } from "./privacy.ts";

export interface PrivacyService extends Pick<NetworkService, "certificates" | "addresses"> {
  readonly privacy: Pick<Privacy, "clearRows" | "applySoon" | "erase" | "fileOf" | "exportFor">;
}

export type PrivacyContext = Core & PrivacyService;
