// All commands of the cluster.
export { clusterCommands } from "./cli/cluster.ts";
