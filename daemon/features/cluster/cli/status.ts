// Output of `quoin cluster status`: every box and what works there; also once a restarting box is back.
import type { ClusterBoxView, ClusterView } from "../../../domain/cluster-view.ts";
import { isFault } from "../../../runtime/faults.ts";
import { formatBytes } from "../../../words/format.ts";
import { fill, type Language, say } from "../../../words/index.ts";
import type { Context, Output } from "../../../cli/context.ts";
import { table } from "../../../cli/table.ts";

/** A box starts again within seconds; one that moves a large store, or reads everything for the first time, takes longer. */
const startAgainMs = 120_000;
const lookEveryMs = 250;

/** Waits until the box has started again, and reports the cluster's status then. */
export async function statusAfterRestart(
  context: Context,
  startedAt: number,
  done: readonly string[],
): Promise<Output> {
  const { clock } = context.io;
  const until = clock.monotonic() + startAgainMs;
  for (;;) {
    await clock.sleep(lookEveryMs);
    try {
      const status = await context.client.call("GET /api/v1/status", {});
      if (status.startedAt !== startedAt) break;
    } catch (error) {
      if (!isFault(error, "not-running") || clock.monotonic() > until) throw error;
    }
    if (clock.monotonic() > until) break;
  }
  const { value, lines } = shown(context, await context.client.call("GET /api/v1/cluster", {}));
  return { value, lines: [...done, ...lines] };
}

/** Formats the status of a cluster: its sentence, a table of the boxes that were not removed, and the feature level. */
export function shown({ language }: Context, cluster: ClusterView): Output {
  const here = cluster.boxes.filter(({ state }) => state !== "removed");
  const rows = here.map((box) => [
    box.here ? `${box.name} *` : box.name,
    roleOf(language, box),
    box.addresses.join(" "),
    box.version ?? "",
    storageOf(language, box),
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
  const told = upgrade === undefined ? [sentence] : [sentence, upgrade];
  return {
    value: cluster,
    lines: [...told, ...table(heads, rows), say(language, "cli.cluster.level", { level: String(level) })],
  };
}

function storageOf(language: Language, { storage }: ClusterBoxView): string {
  if (storage === undefined) return "";
  const size = formatBytes(language, storage.file);
  const limit = formatBytes(language, storage.limit);
  return fill(language, "boxes.storage.of", { size, limit });
}

const roleOf = (language: Language, { role, executor }: ClusterBoxView): string =>
  executor ? say(language, "cluster.role.executor") : say(language, `cluster.role.${role}`);
