// A simulated card reader, where a card is swiped by sending a command. In every other way it is an ordinary
// driver, with the usual reader options.
import { readerOptions } from "../card-options.ts";
import { defineDriver } from "../define.ts";

export const simulatedReader = defineDriver({
  name: "simulated-reader",
  kind: "reader",
  over: "hand",
  fits: [],
  options: readerOptions({}),
  open: ({ port, options, report }) => port.open({ swipe: (number) => report.read(number, options) }),
});
