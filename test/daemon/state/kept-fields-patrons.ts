// The sample command about patrons for the test of kept fields.
import type { UserId } from "#domain/ids.ts";
import { by, type Samples } from "./kept-fields-fixtures.ts";

export const patronSamples: Samples<"record-patron"> = {
  "record-patron": (_, n) => ({
    by,
    user: `u-patron-${n}` as UserId,
    displayName: "Ada",
    patron: { barcode: "2100", category: `c${n}` },
  }),
};
