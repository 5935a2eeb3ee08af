// One-line hint that some features are unavailable because the browser does not treat the page as secure (no
// trusted HTTPS).
import { Anchor } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";

export function InsecureContextHint() {
  const { say } = useWords();
  if (window.isSecureContext) return null;
  return (
    <Hint>
      {`${say("portal.untrusted")} `}
      <Anchor href="/trust" size="sm" underline="always">
        {say("portal.untrusted.how")}
      </Anchor>
    </Hint>
  );
}
