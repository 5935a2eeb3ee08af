// Shown instead of the console to a user whose role requires a second factor that they have not set up yet.
import { Button, Text } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { ProofDialog } from "#shared/sign-in/reauthentication-dialog.tsx";
import { SecondFactor } from "#shared/sign-in/second-factor.tsx";
import { LonePage } from "../parts/frame/lone-page.tsx";

export function SecondFactorRequiredPage() {
  const { say } = useWords();
  return (
    <LonePage title={say("factor.needed")}>
      <Text>{say("factor.needed.hint")}</Text>
      <ProofDialog />
      <SecondFactor done={<Button onClick={() => location.reload()}>{say("factor.continue")}</Button>} />
    </LonePage>
  );
}
