// Names the acts that need a main box. `daemon/http/main-box-acts.ts` says why, when, and through which routes.

export const mainBoxActNames = [
  "boxes",
  "directory-run",
  "directory-test",
  "sign-in-test",
  "webhook-test",
  "mailbox-test",
  "backup",
  "nightly-backup",
  "other-devices",
  "ipp-queue",
  "scim-push",
  "smtp-intake",
  "approval",
] as const;
export type MainBoxAct = (typeof mainBoxActNames)[number];
