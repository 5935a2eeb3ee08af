// Settings of scans that this box receives.
import {
  booleanSetting,
  GiB,
  integerSetting,
  listenSetting,
  MiB,
  ofBox,
  scopes,
  section,
  sizeSetting,
} from "./entries.ts";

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
  strictOwners: booleanSetting(
    false,
    "Has no effect: a scan whose maker is in doubt always waits without an owner.",
  ),
  keepDays: integerSetting(1, 365, 14, "Days after which a scan is deleted from its owner's page."),
  maxBytes: sizeSetting(MiB, 16_384 * GiB, 20 * GiB, "What scans may take on this box in all.").register(
    scopes,
    ofBox,
  ),
});
