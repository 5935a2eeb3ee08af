// The reasons that a box stores where nobody typed one. Ledger rows keep these phrases for ever, so they are
// translated when they are read.

const ownReasons = [
  "account ended",
  "canceled by its sender",
  "closed",
  "deleted at the terminal",
  "deleted by an operator",
  "deleted by its owner",
  "erased",
  "import undone",
  "joined",
  "left",
  "moved",
  "never answered",
  "older copy",
  "opened with its password",
  "paid out before the erasure",
  "printed elsewhere",
  "retention",
  "spool-quota-reached",
  "stopped before anything was sent",
] as const;

export const isOwnReason = (reason: string): reason is (typeof ownReasons)[number] =>
  ownReasons.some((each) => each === reason);
