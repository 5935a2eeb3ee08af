// Names a price profile for people.
import { type Language, say } from "../say.ts";

/** The profile of every printer that has no other. */
export const defaultPriceName = "default";

export const priceTitle = (language: Language, name: string): string =>
  name === defaultPriceName ? say(language, "admin.price.default") : name;
