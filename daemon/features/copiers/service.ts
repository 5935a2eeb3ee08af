// The dependencies that the copier API handlers need in addition to `Core`.

import type { Core } from "../../core.ts";
import type { Copiers } from "./copiers.ts";

export interface CopiersService {
  readonly copiers: Pick<Copiers, "point" | "running" | "propose" | "panel" | "missed">;
}

export type CopiersContext = Core & CopiersService;
