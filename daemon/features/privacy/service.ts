// The dependencies that the personal data handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { Privacy } from "./privacy.ts";

export interface PrivacyService {
  readonly privacy: Pick<Privacy, "clearRows" | "applySoon" | "erase" | "fileOf" | "exportFor">;
}

export type PrivacyContext = Core & PrivacyService;
