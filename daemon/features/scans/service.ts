// The dependencies that the scan handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { Scanning } from "./start-scans.ts";

export interface ScansService {
  readonly scans: Scanning;
}

export type ScansContext = Core & ScansService;
