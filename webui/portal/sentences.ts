// Sentences of this face, in the two parts that webui/catalogue-parts.ts makes of the daemon's catalogues.
import type { Catalogues } from "../shared/words.tsx";

export const catalogues: Catalogues = {
  fr: {
    first: () => import("../../daemon/words/fr.ts?first=portal"),
    rest: () => import("../../daemon/words/fr.ts?rest=portal"),
  },
  en: {
    first: () => import("../../daemon/words/en.ts?first=portal"),
    rest: () => import("../../daemon/words/en.ts?rest=portal"),
  },
};
