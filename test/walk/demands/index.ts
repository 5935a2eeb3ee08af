// All that a walk demands, by the names with which its faults begin.
import type { Demand } from "../demand.ts";
import { alarms } from "./alarms.ts";
import { anyBox } from "./any-box.ts";
import { forecasts } from "./forecasts.ts";
import { liveNames } from "./live-names.ts";
import { noBugs } from "./no-bugs.ts";
import { noDeadEnd } from "./no-dead-end.ts";
import { oneField } from "./one-field.ts";
import { previews } from "./previews.ts";
import { sameViews } from "./same-views.ts";
import { successors } from "./successors.ts";
import { totals } from "./totals.ts";
import { wholeLists } from "./whole-lists.ts";

/** They judge a step in this order. `successors` comes after the others, because its twin changes the state. */
export const demands: Readonly<Record<string, Demand>> = {
  "no-bugs": noBugs,
  previews,
  "one-field": oneField,
  "live-names": liveNames,
  "same-views": sameViews,
  "whole-lists": wholeLists,
  totals,
  alarms,
  forecasts,
  "any-box": anyBox,
  successors,
  "no-dead-end": noDeadEnd,
};
