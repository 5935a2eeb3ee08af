// Schema of the flag that goes with a price whose colour pages could not be checked.

import { z } from "zod";

export const colorEstimated = z
  .literal(true)
  .exactOptional()
  .describe("The box cannot draw the pages, as with PCL, so their colour is estimated for the price.");
