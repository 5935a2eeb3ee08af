// Two-factor authentication section of the account page. It is shown to users who have a role, such as
// administrator, to heads of budgets, and to whoever has a second factor.

import { useWords } from "#shared/languages/words.tsx";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import { useSession } from "#shared/sign-in/session.tsx";
import { CollapsibleSection } from "../collapsible-section.tsx";

const SecondFactor = lazyComponent(() =>
  import("#shared/sign-in/second-factor.tsx").then((file) => file.SecondFactor),
);

export function SecondFactorSection() {
  const { say } = useWords();
  const { roles, needsSecondFactor, offersSecondFactor } = useSession();
  return roles.length === 0 && !needsSecondFactor && !offersSecondFactor ? null : (
    <CollapsibleSection title={say("factor.title")} open={needsSecondFactor ?? false}>
      <SecondFactor />
    </CollapsibleSection>
  );
}
