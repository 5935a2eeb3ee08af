// The parts of a box from which reports are built.
import type { Core } from "../../core.ts";
import type { ReportsNeeds } from "./service.ts";

/** What is needed to build a report. */
export type ReportSources = Core & Pick<ReportsNeeds, "cluster">;
