// All commands of backups and restores.
export { backupCommands } from "./cli/backups.ts";
export { nightlyBackupCommand } from "./cli/nightly-backup.ts";
