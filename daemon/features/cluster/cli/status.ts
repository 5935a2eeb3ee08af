// Output of `quoin cluster status`, which is also printed after a command that restarts the box.

import type { Context, Output } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import type { ClusterBoxView, ClusterView } from "../../../domain/boxes/cluster-view.ts";
import { isFault } from "../../../runtime/faults.ts";
import { formatBytes } from "../../../words/format.ts";
import { fill, type Language, say } from "../../../words/index.ts";

/**
 * How long to wait for the box to restart. That usually takes seconds, but longer if the box moves a large
 * store or copies the whole state for the first time.
 */
const restartTimeoutMs = 120_000;
const pollIntervalMs = 250;

/** Waits until the box has started again, and reports the cluster's status then. */
export async function statusAfterRestart(
  context: Context,
  startedAt: number,
  done: readonly string[],
): Promise<Output> {
  const { clock } = context.io;
  const deadline = clock.monotonic() + restartTimeoutMs;
  for (;;) {
    await clock.sleep(pollIntervalMs);
    try {
      const status = await context.client.call("GET /api/v1/status", {});
      if (status.startedAt !== startedAt) break;
    } catch (error) {
      if (!isFault(error, "not-running") || clock.monotonic() > deadline) throw error;
    }
    if (clock.monotonic() > deadline) break;
  }
  const { value, lines } = formatClusterStatus(context, await context.client.call("GET /api/v1/cluster", {}));
  return { value, lines: [...done, ...lines] };
}

/**
 * Formats a cluster's status: a summary, a table of the boxes that were not removed, and the feature level.
 */
export function formatClusterStatus({ language }: Context, cluster: ClusterView): Output {
  const members = cluster.boxes.filter(({ state }) => state !== "removed");
  const rows = members.map((box) => [
    box.here ? `${box.name} *` : box.name,
    formatRole(language, box),
    box.addresses.join(" "),
    box.version ?? "",
    formatStorage(language, box),
    box.sentence,
  ]);
  const heads = [
    say(language, "thing.box"),
    say(language, "cli.head.role"),
    say(language, "cli.head.address"),
    say(language, "cli.head.version"),
    say(language, "cli.head.storage"),
    say(language, "cli.head.now"),
  ];
  const { role, sentence, upgrade, level } = cluster;
  if (role === "alone") return { value: cluster, lines: [sentence] };
  const summary = upgrade === undefined ? [sentence] : [sentence, upgrade];
  return {
    value: cluster,
    lines: [
      ...summary,
      ...formatTable(heads, rows),
      say(language, "cli.cluster.level", { level: String(level) }),
    ],
  };
}

function formatStorage(language: Language, { storage }: ClusterBoxView): string {
  if (storage === undefined) return "";
  const size = formatBytes(language, storage.file);
  const limit = formatBytes(language, storage.limit);
  return fill(language, "boxes.storage.of", { size, limit });
}

const formatRole = (language: Language, { role, executor }: ClusterBoxView): string =>
  executor ? say(language, "cluster.role.executor") : say(language, `cluster.role.${role}`);
