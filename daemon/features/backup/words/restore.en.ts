// English texts for restoring a backup in the console: its contents, what would be lost, and the result.

export const restore = {
  "restore.file": "Backup file",
  "restore.file.hint": "The file is checked first. You confirm afterwards.",
  "restore.file.choose": "Choose a file",
  "restore.passphrase": "Passphrase or key",
  "restore.passphrase.hint": "The one written down for this backup. Leave empty if it has none.",
  "restore.signed": "Signed by",
  "restore.signed.nobody": "not signed (older Quoin)",
  "restore.replaces": "This box replaces {name}, and takes its name, settings and devices.",
  "restore.lost.awaited": "The other boxes ({names}) will have to join again, or be replaced.",
  "restore.bring": "Upload and check",
  "restore.sending": "{percent}% uploaded",
  "restore.checking": "Checking the backup. People can keep printing.",
  "restore.cut": "The upload was interrupted. Send the file again.",
  "restore.failed": "The last restore failed",
  "restore.failed.why": "The box couldn't start with that backup. The error:",
  "doctor.restore-failed": "The restore failed. {problem}",
  "doctor.restore-failed.remedy": "Choose another backup.",
  "admin.fix.restore": "See the backup",
  "restore.done": "The backup is restored. Check the ledger, then enter what is missing.",

  "restore.holds": "What is in the backup",
  "restore.made": "Made",
  "restore.made.unknown": "date unknown (older Quoin)",
  "restore.box": "Box",
  "restore.box.same": "{name}, this one",
  "restore.box.other": "{name}, another one",
  "restore.users": "Users",
  "restore.credit": "Total credit",
  "restore.rows": "Ledger entries",
  "restore.rows.last": "{n}, the last on {at}",
  "restore.jobs": "Waiting jobs",
  "restore.size": "Size",

  "restore.lost": "What will be lost",
  "restore.lost.nothing": "Nothing: no prints or payments since then.",
  "restore.lost.rows": {
    one: "{n} entry of {since}: {paidIn} paid in, {charged} charged.",
    other: "{n} entries since {since}: {paidIn} paid in, {charged} charged.",
  },
  "restore.lost.all": {
    one: "The only entry of this box. The backup is from another one.",
    other: "All {n} entries of this box. The backup is from another one.",
  },
  "restore.lost.changes":
    "Changes made since then. Enter later payments again from their receipts. A card removed since then will work again.",
  "restore.lost.kept": { one: "{n} waiting document is kept.", other: "{n} waiting documents are kept." },
  "restore.lost.documents": {
    one: "{n} waiting document, which its owner must send again.",
    other: "{n} waiting documents, which their owners must send again.",
  },
  "restore.lost.missing": {
    one: "{n} earlier job has lost its document. Its owner will be told.",
    other: "{n} earlier jobs have lost their documents. Their owners will be told.",
  },
  "restore.lost.printing": {
    one: "{n} job is printing and would not be paid for. Wait until it is done.",
    other: "{n} jobs are printing and would not be paid for. Wait until they are done.",
  },
  "restore.lost.passwords":
    "Newer accounts, passwords and recovery codes, yours too. You will sign in as on the backup's day.",
  "restore.lost.aside": "The current data is kept in a separate folder.",

  "restore.typed": "Type {name} to confirm",
  "restore.password": "Your password",
  "restore.act": "Restore this backup",
  "restore.away": "Delete this file",
  "restore.sign-in": "Sign in with the login and password you had on the backup's day.",
  "restore.restarting": "The box is restarting with the backup. Then sign in again.",
  "restore.command": "You can also restore by command.",
} as const;
