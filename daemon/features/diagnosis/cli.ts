// All commands of the diagnosis.
export { doctorCommand } from "./cli/doctor.ts";
export { statusCommand } from "./cli/status.ts";
