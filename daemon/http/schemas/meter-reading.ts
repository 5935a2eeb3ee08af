// A meter reading, as its ledger row and the API show it.
import { z } from "zod";

const count = z.int().exactOptional();
const flag = z.literal(true).exactOptional();

const supply = z.object({
  name: z.string(),
  level: count,
  some: flag,
  low: flag,
  waste: flag,
  colors: z.array(z.string()).readonly(),
});

/** `daemon/domain/printers/meter-reading.ts` explains the fields. */
export const meterReading = z.object({
  printer: z.string(),
  at: z.number(),
  day: z.iso.date(),
  total: z.int(),
  black: count,
  color: count,
  blackLarge: count,
  colorLarge: count,
  unit: z.literal("sheets").exactOptional(),
  source: z.string(),
  serial: z.string().exactOptional(),
  model: z.string().exactOptional(),
  supplies: z.array(supply).readonly(),
});
