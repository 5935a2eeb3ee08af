// Writes the interface of the checkout that it stands in, for the next release to be compared with: node test/released/write-interface.ts FILE
import { writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { currentInterface } from "./interface.ts";

writeFileSync(
  process.argv[2] ?? "interface.json.gz",
  gzipSync(JSON.stringify(await currentInterface()), { level: 9 }),
);
