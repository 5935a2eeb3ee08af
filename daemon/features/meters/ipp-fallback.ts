// Reads over IPP the printers whose counters SNMP does not give.
import type { Core } from "#core.ts";
import { addDays, dateAt } from "#domain/calendar.ts";
import type { PrinterName } from "#domain/ids.ts";
import { ippMeterSource } from "#domain/printers/meter-reading.ts";
import type { PrintersService } from "#features/printers/index.ts";
import type { ReadMeter } from "./snmp-meter.ts";

/** IPP readings cannot be compared with SNMP ones, so IPP takes over only after this many days without SNMP. */
const snmpPatienceDays = 7;

export function withIppFallback(
  readSnmp: ReadMeter,
  { accounting, clock, zone }: Pick<Core, "accounting" | "clock" | "zone">,
  printers: Pick<PrintersService["printers"], "readMeter">,
): ReadMeter {
  return async (device, signal) => {
    const values = await readSnmp(device, signal);
    if (values) return values;
    const since = addDays(dateAt(clock.now(), zone), -snmpPatienceDays);
    const recent = accounting.query({ name: "meter", printer: device.name })?.recent ?? [];
    const hadSnmp = recent.some(({ day, source }) => day >= since && source !== ippMeterSource);
    return hadSnmp ? undefined : printers.readMeter(device.name as PrinterName, signal);
  };
}
