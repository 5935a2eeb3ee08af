// What the handlers of scans need besides the core.

import type { Core } from "../../core.ts";
import type { Scanning } from "./start-scans.ts";

export interface ScansService {
  readonly scans: Scanning;
}

export type ScansContext = Core & ScansService;
