// All command-line commands of the people feature.
export { credentialCommands } from "./cli/credentials.ts";
export { guestCommands } from "./cli/guests.ts";
export { openSlipDelivery, slipCommand } from "./cli/slips.ts";
export { unitCommands } from "./cli/units.ts";
export { mentionUnaskedActivities, userCommands } from "./cli/users.ts";
