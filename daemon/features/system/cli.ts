// All command-line commands of the system feature.
export { doctorCommand } from "./cli/doctor.ts";
export { establishmentCommand } from "./cli/establishment.ts";
export { statusCommand } from "./cli/status.ts";
export { stickCommand } from "./cli/stick.ts";
export { updateCommand } from "./cli/updates.ts";
