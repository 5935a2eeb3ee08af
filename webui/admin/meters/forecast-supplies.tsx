// A printer's supplies with the days that each lasts, and the link that orders them.
import { useQuery } from "@tanstack/react-query";
import type { TonerView } from "#features/meters/routes.ts";
import type { SupplyView } from "#features/printers/routes/printers.ts";
import { useApi } from "#shared/queries.ts";
import type { Slots } from "../parts/frame/slots.tsx";
import { Supplies } from "../printers/printer/supplies.tsx";
import { currentReadingQuery } from "../printers/queries.ts";
import { TonerOrder } from "./toner-order.tsx";

export function ForecastSupplies({ printer }: Slots["printer-supplies"]) {
  const { name, supplies } = printer;
  const toners = useApi("GET /api/v1/toner", { query: { printer: name } }).data?.supplies ?? [];
  const reading = useQuery(currentReadingQuery(printer)).data;
  return (
    <Supplies
      supplies={supplies}
      forecasts={supplies.map((supply) => reading && findForecast(toners, supply))}
      aside={reading && <TonerOrder toners={toners} reading={reading} />}
    />
  );
}

/** A level that is further than this from the day's reading has left its forecast behind: a new cartridge. */
const maxLevelDrift = 15;

/** Finds a supply's forecast. A printer may name a supply differently over IPP and over SNMP. */
function findForecast(
  toners: readonly TonerView[],
  { name, colors, level }: SupplyView,
): TonerView | undefined {
  const near = toners.filter((each) => level !== undefined && Math.abs(each.level - level) < maxLevelDrift);
  const [found, another] = toners.some((each) => each.name === name)
    ? near.filter((each) => each.name === name)
    : near.filter((each) => colors.length > 0 && each.colors.join() === colors.join());
  return another || found?.days === undefined || level === 0 ? undefined : found;
}
