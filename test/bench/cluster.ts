// Measures a cluster: three real boxes on this machine, each figure beside its bound.
import { etcdBinary } from "../setup/etcd.ts";
import { crowded } from "./cluster/crowd.ts";
import { growing } from "./cluster/growing.ts";
import { hotAccount } from "./cluster/hot-account.ts";
import { drained } from "./cluster/journal.ts";
import { localJob } from "./cluster/local-job.ts";
import { answering, idle } from "./cluster/people.ts";
import { releasedAnywhere } from "./cluster/releases.ts";
import { openSite, type Site, spelled } from "./cluster/site.ts";
import { people } from "./cluster/sizes.ts";
import type { Figure } from "./figure.ts";

type Part = (site: Site) => Promise<readonly Figure[]>;

/** In this order: each finds what the ones before have left. */
const withFew: readonly Part[] = [
  growing,
  idle,
  releasedAnywhere,
  drained,
  crowded,
  hotAccount, // writes rows that no ledger would have
];
const withMany: readonly Part[] = [growing, idle, answering];

export async function benches(): Promise<Figure[]> {
  if (etcdBinary() === undefined) return [];
  return [
    ...(await localJob()),
    ...(await together(people.few, withFew)),
    ...(await together(people.many, withMany)),
  ];
}

async function together(known: number, parts: readonly Part[]): Promise<Figure[]> {
  await using site = await openSite(known);
  const figures: Figure[] = [];
  for (const part of parts) {
    console.error(`  ${part.name}, ${spelled(known)} …`);
    const measured = await part(site).catch((error: unknown) => {
      tell(site, error);
      // Without a figure there is no cluster to measure.
      if (figures.length === 0) throw error;
      return [];
    });
    // Minutes pass until the table: what is known is said.
    for (const { name, value, unit } of measured) console.error(`    ${name}: ${value} ${unit}`);
    figures.push(...measured);
  }
  return figures;
}

/** With what the boxes had to say. Its figures are missing from the table, and the others have their turn all the same. */
function tell({ boxes }: Site, error: unknown): void {
  for (const { name, box } of boxes.all) console.error(`${name} wrote:\n${box.log().slice(-4_000)}`);
  console.error(error);
  process.exitCode = 1;
}
