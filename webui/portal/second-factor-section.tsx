// Two-factor authentication section of the account page. It is shown to users who have a role, such as
// administrator, and to users who are required to use a second factor.
import { lazyComponent } from "../shared/lazy-component.tsx";
import { useSession } from "../shared/session.tsx";
import { useWords } from "../shared/words.tsx";
import { CollapsibleSection } from "./collapsible-section.tsx";

const SecondFactor = lazyComponent(() =>
  import("../shared/own-second-factor.tsx").then((file) => file.OwnSecondFactor),
);

export function SecondFactorSection() {
  const { say } = useWords();
  const { roles, needsSecondFactor } = useSession();
  return roles.length === 0 && !needsSecondFactor ? null : (
    <CollapsibleSection title={say("factor.title")} open={needsSecondFactor ?? false}>
      <SecondFactor />
    </CollapsibleSection>
  );
}
