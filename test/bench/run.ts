// `npm run bench`: every figure beside its bound, measured in one run. A table, or one JSON object with `-- --json`; names after `--`
// choose.
import { join } from "node:path";
import { parseArgs } from "node:util";
import { joinedBoxes } from "../e2e/joined-boxes.ts";
import { bringDebianPackages } from "../setup/debian.ts";
import { bringEtcd } from "../setup/etcd.ts";
import { benches as cluster } from "./cluster.ts";
import { benches as convert } from "./convert.ts";
import { benches as copier } from "./copier.ts";
import { benches as decide } from "./decide.ts";
import { benches as directories } from "./directory.ts";
import { benches as door } from "./door.ts";
import { type Figure, report } from "./figure.ts";
import { benches as fiveYears } from "./five-years.ts";
import { benches as held } from "./held.ts";
import { benches as flood } from "./flood.ts";
import { benches as importing } from "./import.ts";
import { benches as inspect } from "./inspect.ts";
import { benches as ipptool } from "./ipptool.ts";
import { benches as loop } from "./loop.ts";
import { benches as mail } from "./mail.ts";
import { benches as office } from "./office.ts";
import { benches as people } from "./people.ts";
import { benches as printServer } from "./print-server.ts";
import { benches as reports } from "./reports.ts";
import { benches as scans } from "./scans.ts";
import { benches as schoolYear } from "./school-year.ts";
import { benches as spool } from "./spool.ts";
import { benches as store } from "./store.ts";
import { benches as written } from "./written.ts";

const all: Readonly<Record<string, () => Promise<Figure[]>>> = {
  decide,
  inspect,
  convert,
  ipptool,
  door,
  flood,
  held,
  loop,
  office,
  people: async () => [...(await people()), ...(await directories())],
  "five-years": fiveYears,
  import: importing,
  "school-year": schoolYear,
  "print-server": printServer,
  reports: async () => [...(await reports()), ...(await mail())],
  scans,
  copier,
  spool,
  store,
  written,
  cluster,
};

const { values, positionals } = parseArgs({
  options: { json: { type: "boolean", default: false } },
  allowPositionals: true,
});
const unknown = positionals.filter((name) => !Object.hasOwn(all, name));
if (unknown.length > 0) {
  console.error(`There is no bench ${unknown.join(", ")}. There are: ${Object.keys(all).join(", ")}.`);
  process.exit(2);
}

bringDebianPackages();
bringEtcd((line) => console.error(line));
// Boxes run as a package has them.
Object.assign(process.env, await joinedBoxes(join(import.meta.dirname, "../..")));
const figures: Figure[] = [];
for (const [name, benches] of Object.entries(all)) {
  if (positionals.length > 0 && !positionals.includes(name)) continue;
  console.error(`measuring ${name} …`);
  figures.push(...(await benches()));
}

report(figures, values.json);
process.exit();
