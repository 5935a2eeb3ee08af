// Two-step sign-in on the account page of a user with a role.
import { lazyComponent } from "../shared/lazy-component.tsx";
import { useSession } from "../shared/session.tsx";
import { useWords } from "../shared/words.tsx";
import { Folded } from "./folded.tsx";

const SecondFactor = lazyComponent(() =>
  import("../shared/own-second-factor.tsx").then((file) => file.OwnSecondFactor),
);

export function TwoSteps() {
  const { say } = useWords();
  const { roles, needsSecondFactor } = useSession();
  return roles.length === 0 && !needsSecondFactor ? null : (
    <Folded title={say("factor.title")} open={needsSecondFactor ?? false}>
      <SecondFactor />
    </Folded>
  );
}
