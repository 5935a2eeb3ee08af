// Loaders for the portal's translations. webui/catalogue-parts.ts splits each language in two: the texts that
// the first screen needs, and the rest.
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
