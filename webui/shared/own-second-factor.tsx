// Second-factor settings bundled with the password dialog that they need, for pages that do not already have
// that dialog.
import type { ComponentProps } from "react";
import { ProofDialog } from "./reauthentication-dialog.tsx";
import { SecondFactor } from "./second-factor.tsx";

export function OwnSecondFactor(props: ComponentProps<typeof SecondFactor>) {
  return (
    <>
      <ProofDialog />
      <SecondFactor {...props} />
    </>
  );
}
