// Schema of the flag that goes with a price whose colour pages could not be checked.

import { z } from "zod";
import { note } from "../route.ts";

export const colorEstimated = z
  .literal(true)
  .exactOptional()
  .meta(
    note(
      "The box cannot draw the pages, as with PCL, so their colour is estimated for the price",
      "le boîtier ne peut pas dessiner les pages, comme en PCL ; leur couleur est estimée pour le prix",
    ),
  );
