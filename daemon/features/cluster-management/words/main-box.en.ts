// English texts for what only a main box does. The manual lists the acts in the same words.

export const mainBox = {
  "main-box.only": "Only a main box can {act}.",
  "main-box.open": "Open this page on {name}",
  "main-box.use": "Use the console of {names}.",
  "main-box.act.boxes": "add, replace or remove boxes, or change their role",
  "main-box.act.directory-run": "read a directory now, or take in its file",
  "main-box.act.directory-test": "try Microsoft's or Google's directory with its saved secret",
  "main-box.act.sign-in-test": "test sign-in by OpenID Connect",
  "main-box.act.webhook-test": "send to a webhook",
  "main-box.act.mailbox-test": "test the mailbox for printing by e-mail",
  "main-box.act.backup": "make a backup of the whole site",
  "main-box.act.nightly-backup": "run or test the nightly backup, or choose a local folder for it",
  "main-box.act.other-devices": "set up or try the devices of another box",
  "main-box.act.ipp-queue": "pause, close or change a queue for an IPP client, such as cupsdisable",
  "main-box.act.scim-push": "receive people by SCIM",
  "main-box.act.smtp-intake": "receive documents to print by SMTP",
  "main-box.act.approval": "take a request that needs a second administrator",
} as const;
