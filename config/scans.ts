// Settings of scans that this box receives.
import { z } from "zod";
import { GiB, integerSetting, listenSetting, MiB, ofBox, scopes, section, sizeSetting } from "./entries.ts";
import { coerceInteger } from "./values.ts";

export const scanSettings = section({
  ftp: listenSetting(
    "Where scanners send their scans by FTP, without encryption; absent: nowhere. Only scanners that are set up in the console may.",
    "0.0.0.0:21",
  )
    .optional()
    .register(scopes, ofBox),
  ftpDataPort: integerSetting(
    0,
    65_435,
    50_000,
    "The first of the 100 ports to which scanners send the documents themselves; 0: any free ports.",
  ).register(scopes, ofBox),
  keepDays: z
    .preprocess(coerceInteger, z.int().min(1).max(365))
    .meta({
      what: "Days after which a scan is deleted from its owner's page; absent: 120, or 14 after its owner has fetched it.",
      mustBe: "a whole number from 1 to 365",
      example: "120",
      entry: { kind: "whole", least: 1, most: 365 },
    })
    .optional(),
  maxBytes: sizeSetting(MiB, 16_384 * GiB, 20 * GiB, "What scans may take on this box in all.").register(
    scopes,
    ofBox,
  ),
});
