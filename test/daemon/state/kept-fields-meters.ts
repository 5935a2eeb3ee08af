// Sample commands about meter readings and leases, for `kept-fields.test.ts`.
import { addDays } from "#domain/calendar.ts";
import { by, type Samples } from "./kept-fields-fixtures.ts";
import { hall } from "./school.ts";
import { box } from "./world.ts";

export const meterSamples: Samples<
  "record-meter" | "set-lease" | "remove-lease" | "set-lease-invoice" | "remove-lease-invoice"
> = {
  "record-meter": (_, n) => ({
    by,
    box,
    ordersToner: true,
    reading: {
      printer: hall,
      day: addDays("1970-01-01", n),
      at: n * 86_400_000,
      total: 100 * n,
      source: "standard",
      supplies: [{ name: "Black", level: Math.max(0, 90 - n), colors: [] }],
    },
  }),
  "set-lease": () => ({ by, device: "hall", terms: { starts: "2026-01-01", ends: "2030-12-31" } }),
  "remove-lease": () => ({ by, device: "hall" }),
  "set-lease-invoice": (_, clicks) => ({
    by,
    device: "hall",
    invoice: { from: "2026-01-01", to: "2026-03-31", black: { clicks } },
  }),
  "remove-lease-invoice": () => ({ by, device: "hall", invoice: "2026-01-01_2026-03-31" }),
};
