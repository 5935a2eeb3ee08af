// Records a sign-in through a sign-in service that did not let anybody in.
import type { Core } from "#core.ts";
import type { Refusal } from "#domain/refusal.ts";

/** Records only the refusal's code, because its other values come from the service's answer. */
export const recordRefusedAnswer = (
  { recordSecurityEvent }: Pick<Core, "recordSecurityEvent">,
  { refused }: Refusal,
  address: string,
): void =>
  recordSecurityEvent({
    kind: "sign-in-refused",
    way: "web",
    proof: "sign-in-service",
    address,
    reason: refused,
  });
