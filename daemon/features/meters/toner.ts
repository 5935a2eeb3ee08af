// Lists how long the devices' toner lasts.
import type { Core } from "#core.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { listDevices } from "#features/reports/index.ts";
import { flatMapInTurns } from "#runtime/event-loop.ts";
import type { TonerView } from "./routes.ts";
import { forecastToner, isToOrder } from "./rules/toner-forecast.ts";

/** Lists the supplies of all devices or of one, those that run out first at the top. */
export async function listToner(
  core: Core,
  only: string | undefined,
): Promise<{ supplies: TonerView[] } | Refusal> {
  const devices = listDevices(core).filter(({ name }) => (only ?? name) === name);
  if (only !== undefined && devices.length === 0) return notFound("printer", only);
  const daysOf = ({ days = Number.MAX_SAFE_INTEGER }: { days?: number }): number => days;
  const supplies = await flatMapInTurns(devices, ({ name: printer }) => {
    const record = core.accounting.query({ name: "meter", printer });
    return (record ? forecastToner(record, core.accounting.query({ name: "calendar" })) : []).map(
      (supply) => ({
        printer,
        ...supply,
        toOrder: isToOrder(supply),
      }),
    );
  });
  return { supplies: supplies.toSorted((a, b) => daysOf(a) - daysOf(b)) };
}
