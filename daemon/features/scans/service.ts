// What the handlers of scans need besides the core.
import type { Scanning } from "./start-scans.ts";
import type { Core } from "../../core.ts";

export interface ScansService {
  readonly scans: Scanning;
}

export type ScansContext = Core & ScansService;
