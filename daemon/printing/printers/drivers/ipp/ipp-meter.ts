// Reads the lifetime counters that some printers report over IPP (PWG 5100.22). Pure.
import { defined } from "#domain/defined.ts";
import { ippMeterSource, type MeterValues } from "#domain/printers/meter-reading.ts";
import { collectionsOf, numberOf, textOf } from "#ipp-protocol/build.ts";
import type { Group } from "#ipp-protocol/message.ts";
import { toPrintableLine, truncateToBytes } from "../printer-text.ts";

export const meterAttributes = [
  "printer-impressions-completed",
  "printer-impressions-completed-col",
  "printer-serial-number",
  "printer-device-id",
  "printer-make-and-model",
] as const;

export type IppMeter = Omit<MeterValues, "supplies">;

const toLabel = (text = ""): string | undefined => truncateToBytes(toPrintableLine(text), 64) || undefined;

export function readIppSerial(from: Group | undefined): string | undefined {
  const inDeviceId = /(?:^|;) ?(?:SN|SERN|SERIALNUMBER):([^;]*)/i.exec(
    textOf(from, "printer-device-id") ?? "",
  );
  return toLabel(textOf(from, "printer-serial-number")) ?? toLabel(inDeviceId?.[1]);
}

/** Returns undefined if the printer does not count its impressions. */
export function readIppMeter(from: Group | undefined): IppMeter | undefined {
  const total = numberOf(from, "printer-impressions-completed");
  if (total === undefined || total < 0) return undefined;
  return {
    source: ippMeterSource,
    total,
    ...splitByColor(from, total),
    ...defined({
      serial: readIppSerial(from),
      model: toLabel(textOf(from, "printer-make-and-model")),
    }),
  };
}

/** Takes black and colour only if they make up the total, with or without their two-sided members. */
function splitByColor(from: Group | undefined, total: number): { black: number; color: number } | undefined {
  const [members] = collectionsOf(from, "printer-impressions-completed-col");
  if (!members) return undefined;
  const count = (name: string): number => Math.max(0, numberOf(members, name) ?? 0);
  const plain = { black: count("monochrome"), color: count("full-color") };
  const withTwoSided = {
    black: plain.black + count("monochrome-two-sided"),
    color: plain.color + count("full-color-two-sided"),
  };
  return [plain, withTwoSided].find(({ black, color }) => black + color === total);
}
