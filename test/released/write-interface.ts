// Writes this checkout's interface to a file, for comparison with the next release. Usage: node
// test/released/write-interface.ts FILE
import { writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { currentInterface } from "./interface.ts";

writeFileSync(
  process.argv[2] ?? "interface.json.gz",
  gzipSync(JSON.stringify(await currentInterface()), { level: 9 }),
);
