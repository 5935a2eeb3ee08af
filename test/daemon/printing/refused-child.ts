// Child process that writes small documents into a spool with an intermittently failing disk, and prints each
// outcome, until it is killed. Usage: node refused-child.ts <spool directory>
import { Spool } from "#printing/spool/spool.ts";
import { systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import {
  boxKey,
  buildSpoolJob,
  discardingLog,
  generousSpoolLimits,
  putDocument,
  randomDocument,
} from "./spool-fixture.ts";

const [directory = ""] = process.argv.slice(2);
const spool = await Spool.open({
  directory,
  boxKey,
  clock: systemClock,
  random: systemRandom,
  limits: generousSpoolLimits,
  log: discardingLog,
});
for (;;) {
  const job = buildSpoolJob();
  const outcome = await putDocument(spool, job, randomDocument(3_000)).then(
    () => "ok",
    () => "refused",
  );
  process.stdout.write(`${outcome} ${job.id}\n`);
}
