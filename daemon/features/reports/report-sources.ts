// The parts of a box from which reports are built.
import type { Cluster } from "../../boxes/cluster.ts";
import type { Core } from "../../core.ts";

export type ReportSources = Core & { readonly cluster: Pick<Cluster, "view"> };
