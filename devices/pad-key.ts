// The keys of a number pad. Separate from `devices/driver-interface.ts`, so that codecs can import them and
// stay pure.

/** The keys that every pad has, however they are labelled. */
export type PadKey = "0" | "1" | "2" | "3" | "4" | "5" | "6" | "7" | "8" | "9" | "enter" | "back";
