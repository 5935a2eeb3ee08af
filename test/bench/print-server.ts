// Two hundred queues of a real CUPS server come under the control of a box, and are given back. Measured without the time that CUPS takes to
// write its file.
import { systemClock } from "../../daemon/runtime/clock.ts";
import { removeDirectory, startBoxProcess } from "../e2e/box-process.ts";
import { savedQueues, startPrintServer } from "../fakes/cups-server.ts";
import { noCupsd } from "../fakes/cupsd.ts";
import { startFakePrinter } from "../fakes/printer.ts";
import { atMost, type Figure } from "./figure.ts";

const queues = 200;
/** Required of a whole print server. */
const mostSeconds = 120;
const drivers = ["raw", "drv:///sample.drv/generic.ppd", "drv:///cupsfilters.drv/pwgrast.ppd"];

export async function benches(): Promise<Figure[]> {
  const missing = noCupsd();
  if (missing !== false) throw new Error(missing);
  const [box, printer] = await Promise.all([
    startBoxProcess({ config: "version: 1\nlog:\n  level: warn\n" }),
    startFakePrinter(),
  ]);
  await box.client.call("PUT /api/v1/prices/{price}", {
    params: { price: "default" },
    body: { mono: 500, color: 2000 },
  });
  const server = await startPrintServer(
    Array.from({ length: queues }, (_, i) => ({
      name: `salle-${i + 1}`,
      device: `${printer.uri}/${i + 1}`,
      model: drivers[i % drivers.length] ?? "raw",
    })),
  );
  try {
    const places = ["--all", "--cups", server.at("etc"), "--socket", server.at("socket")];
    const before = await savedQueues(server);
    const timed = async (verb: "redirect" | "undo"): Promise<number> => {
      const start = systemClock.monotonic();
      const outcomes = (await box.quoin("print-server", verb, ...places))["queues"] as readonly {
        to?: string;
        device?: string;
      }[];
      const done = outcomes.filter(
        ({ to, device }) => (verb === "redirect" ? to : device) !== undefined,
      ).length;
      if (done !== queues) throw new Error(`${verb}: ${done} of ${queues}`);
      return (systemClock.monotonic() - start) / 1000;
    };
    const taken = await timed("redirect");
    const returned = await timed("undo");
    if ((await savedQueues(server)) !== before)
      throw new Error("printers.conf differs by more than its times");
    return [
      atMost("200 queues of a print server redirected", taken, "s", mostSeconds, "at most"),
      atMost(
        "the same queues given back, printers.conf equal but for its times",
        returned,
        "s",
        mostSeconds,
        "as long as redirecting",
      ),
    ];
  } finally {
    await Promise.all([box.stop(), printer.close(), server.close()]);
    await removeDirectory(box.data);
  }
}
