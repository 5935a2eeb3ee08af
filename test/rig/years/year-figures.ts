// Measures the boxes at the end of a school year.
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { sendRigRequest } from "../request.ts";
import type { Station } from "../site.ts";
import type { MovedSite } from "./moved-site.ts";
import { type RouteTimes, timeReadingRoutes } from "./route-times.ts";
import type { School } from "./school.ts";
import { type Census, takeCensus } from "./store-census.ts";

export interface BoxFigures {
  readonly name: string;
  /** The heap and the buffers after a collection. */
  readonly heap: number;
  readonly resident: number;
  readonly etcdFile: number;
  /** Bytes by file or folder of the data directory, without the ledger and etcd's database. */
  readonly files: ReadonlyMap<string, number>;
}

export interface YearFigures {
  readonly year: number;
  readonly store: Census;
  readonly boxes: readonly BoxFigures[];
  readonly ledger: { readonly rows: number; readonly bytes: number };
  readonly routes: RouteTimes;
}

const etcdFile = "etcd/data/member/snap/db";

async function askProbe(data: string, path: "/memory" | "/processor"): Promise<Record<string, number>> {
  const { body, code } = await sendRigRequest({ socket: join(data, "probe.sock"), method: "GET", path });
  if (!body) throw new Error(`the probe of ${data} did not answer: ${code}`);
  return body as Record<string, number>;
}

export async function measureYear(moved: MovedSite, school: School, year: number): Promise<YearFigures> {
  const { data } = moved.site.at(0);
  const store = await moved.whilePaused(() => takeCensus(join(data, "projection/projection.mdb")));
  const ledger = measureLedger(data);
  const routes = await timeReadingRoutes(
    school,
    async () => (await askProbe(data, "/processor"))["ms"] ?? Number.NaN,
  );
  return { year, store, ledger, routes, boxes: await Promise.all(moved.site.stations.map(measureBox)) };
}

function measureLedger(data: string): YearFigures["ledger"] {
  using database = new DatabaseSync(join(data, "books.sqlite"), { readOnly: true });
  const sizes = database.prepare(
    "SELECT (SELECT count(*) FROM row) AS rows, page_count * page_size AS bytes FROM pragma_page_count, pragma_page_size",
  );
  return sizes.get() as YearFigures["ledger"];
}

async function measureBox({ name, data }: Station): Promise<BoxFigures> {
  const { heap = Number.NaN, resident = Number.NaN } = await askProbe(data, "/memory");
  const files = new Map<string, number>();
  for (const path of await readdir(data, { recursive: true })) {
    const found = await stat(join(data, path)).catch(() => undefined);
    if (!found?.isFile() || path === "books.sqlite" || path === etcdFile) continue;
    const [top = ""] = path.split("/");
    files.set(top, (files.get(top) ?? 0) + found.size);
  }
  return { name, heap, resident, files, etcdFile: (await stat(join(data, etcdFile))).size };
}
