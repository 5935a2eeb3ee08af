// Writes small documents into a spool whose disk fails now and then, and reports the fate of each, until it is killed.
// Usage: node refused-child.ts <spool directory>
import { Spool } from "../../../daemon/printing/spool/spool.ts";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import { systemRandom } from "../../../daemon/runtime/random.ts";
import { aDocument, aJob, boxKey, put, quiet, wide } from "./spool-fixture.ts";

const [directory = ""] = process.argv.slice(2);
const spool = await Spool.open({
  directory,
  boxKey,
  clock: systemClock,
  random: systemRandom,
  limits: wide,
  log: quiet,
});
for (;;) {
  const job = aJob();
  const told = await put(spool, job, aDocument(3_000)).then(
    () => "ok",
    () => "refused",
  );
  process.stdout.write(`${told} ${job.id}\n`);
}
