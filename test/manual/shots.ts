// All screenshots of the manual, in the order in which they are taken. Each may rely on the state that the
// previous ones left.

import { consoleShots } from "./console-shots.ts";
import { firstRunShots } from "./first-run-shots.ts";
import { kioskShots } from "./kiosk-shots.ts";
import { portalShots } from "./portal-shots.ts";
import type { Shot } from "./shot.ts";

export const shots: readonly Shot[] = [...firstRunShots, ...portalShots, ...consoleShots, ...kioskShots];
