// The `record` commands, which save what a device answers to a file.
import { command, noun } from "#cli/declare.ts";

const saved = { download: true, done: "cli.recording.saved" } as const;

export const recordCommands = noun("record", [
  command("printer <name> <file>", { route: "POST /api/v1/printers/{printer}/recording", ...saved }),
  command("copier <name> <file>", { route: "POST /api/v1/copiers/{copier}/recording", ...saved }),
  command("scanner <name> <file>", { route: "POST /api/v1/scanning/scanners/{scanner}/recording", ...saved }),
]);
