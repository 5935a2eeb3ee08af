// The services that a report is built from.
import type { Cluster } from "#boxes/cluster.ts";
import type { Core } from "#core.ts";

export type ReportSources = Core & { readonly cluster: Pick<Cluster, "view"> };
