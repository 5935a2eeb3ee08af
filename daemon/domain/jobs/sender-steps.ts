// The steps by which the box found who sent a job. They are stored, so they never change, and they name nobody.

/** Each has its sentence, `sender.step.NAME`. */
export const senderSteps = [
  "password",
  "personal-address",
  "portal",
  "signed-mail",
  "unsigned-mail",
  "print-server",
  "no-name",
  "by-login",
  "by-email",
  "by-windows-name",
  "by-display-name",
  "by-without-domain",
  "name-of-several",
  "name-of-nobody",
  "generic-name",
  "name-not-believed",
  "typed-user",
  "taught",
  "trusted-computer",
  "shared-network",
  "shared-noticed",
  "below-minimum",
  "claimed",
  "assigned",
  "disowned",
  // Only earlier releases take these.
  "taught-in-doubt",
  "open-page",
  "open-page-only",
  "recognised",
  "taken-back",
] as const;
export type SenderStep = (typeof senderSteps)[number];

/** Adds a step at the end. One that recurs is kept once, so the list cannot grow without limit. */
export const appendStep = (steps: readonly SenderStep[] | undefined, step: SenderStep): SenderStep[] => [
  ...(steps ?? []).filter((each) => each !== step),
  step,
];
