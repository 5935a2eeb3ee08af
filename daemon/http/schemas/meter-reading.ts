// A meter reading, as its ledger row and the API show it.
import { z } from "zod";

const count = z.int().exactOptional();
const flag = z.literal(true).exactOptional();

const supply = z.object({
  name: z.string(),
  level: count.describe("Percent."),
  some: flag.describe("Some is left, but the printer does not say how much."),
  low: flag,
  waste: flag.describe("A container that fills up, such as a waste toner box."),
  colors: z.array(z.string()).readonly(),
});

export const meterReading = z.object({
  printer: z.string(),
  at: z.number().describe("In milliseconds since 1970."),
  day: z.iso.date(),
  total: z.int(),
  black: count,
  color: count,
  blackLarge: count,
  colorLarge: count,
  unit: z.literal("sheets").exactOptional().describe("Set if the device says that `total` counts sheets."),
  source: z
    .string()
    .describe(
      "Whose counters these are: a make such as `kyocera`, `ipp`, or `standard` for the Printer MIB's.",
    ),
  serial: z.string().exactOptional(),
  device: z.string().exactOptional().describe("Tells devices apart, even those without a serial number."),
  model: z.string().exactOptional(),
  supplies: z.array(supply).readonly(),
});
