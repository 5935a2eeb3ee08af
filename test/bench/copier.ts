// Measures how soon seven pulses of a copier, made while somebody is signed in beside it, stand in that person's donut at the copy price.
import { systemClock } from "../../daemon/runtime/clock.ts";
import {
  type BoxProcess,
  endedJobs,
  furnish,
  hallConfig,
  removeDirectory,
  startBoxProcess,
  until,
} from "../e2e/box-process.ts";
import { ownPage } from "../e2e/own-page.ts";
import { startModule } from "../fakes/io-module.ts";
import { startFakePrinter } from "../fakes/printer.ts";
import { atMost, type Figure } from "./figure.ts";

const pages = 7;
const mostS = 5;
/** 0.04 in ten-thousandths. */
const copyPrice = 400;

export async function benches(): Promise<Figure[]> {
  const module = await startModule();
  const printer = await startFakePrinter();
  const box = await startBoxProcess({ config: hallConfig });
  try {
    await furnish(box, printer.uri);
    await box.quoin("price", "set", "default", "--copier", "mono=0.04,color=0.15");
    const body = {
      address: "127.0.0.1",
      terminal: "hall",
      interface: "coin-box",
      module: module.address,
    } as const;
    await box.client.call("PUT /api/v1/copiers/{copier}", {
      params: { copier: "library" as never },
      body: body as never,
    });
    const trial = box.client.call("POST /api/v1/copiers/{copier}/trial", {
      params: { copier: "library" as never },
      body: {},
    });
    await until("the trial to begin", async () => (module.isOpen() ? true : undefined));
    module.pulse(3);
    await trial;
    await box.client.call("POST /api/v1/terminals/{terminal}/card", {
      params: { terminal: "hall" as never },
      body: { number: "C0FFEE" },
    });
    await until("the copier to open", async () => (module.isOpen() ? true : undefined));
    const page = await ownPage(box, "amelie");
    const start = systemClock.monotonic();
    module.pulse(pages);
    await until("the donut", async () => ((await page.use()).copy.impressions === pages ? true : undefined));
    const seconds = (systemClock.monotonic() - start) / 1000;
    return [
      atMost(`${pages} pulses in the person's donut, ${await priceOf(box)}`, seconds, "s", mostS, "at most"),
    ];
  } finally {
    await box.stop();
    await printer.close();
    await module.close();
    await removeDirectory(box.data);
  }
}

async function priceOf(box: BoxProcess): Promise<string> {
  const [job] = await endedJobs(box);
  if (job?.charged !== pages * copyPrice || job.login !== "amelie")
    throw new Error(`booked: ${JSON.stringify(job)}`);
  return `charged ${pages} × 0.04`;
}
