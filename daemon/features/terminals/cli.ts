// All command-line commands of the terminals feature.
export { displayCommand } from "./cli/display.ts";
export { deviceCommands } from "./cli/payment-devices.ts";
export { readerCommands } from "./cli/readers.ts";
export { simCommands } from "./cli/simulation.ts";
export { terminalCommands } from "./cli/terminals.ts";
