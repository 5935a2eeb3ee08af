// All translation catalogues. In the browser, `webui/shared/catalogues.ts` replaces this file so that only
// one language is loaded.
import { en, type Key } from "./en.ts";
import { fr } from "./fr.ts";
import type { Text } from "./shape.ts";

export const catalogues: Readonly<Record<"fr" | "en", Readonly<Record<Key, Text>>>> = { fr, en };
