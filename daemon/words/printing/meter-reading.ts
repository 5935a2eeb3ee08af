// A rule that the console's first page needs. It is not in `choices.ts`, because that page would then load
// every set of that file.
export { isReadingOf } from "#domain/printers/meter-reading.ts";
