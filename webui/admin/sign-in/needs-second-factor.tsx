// Shown instead of the console to a user whose role requires a second factor that they have not set up yet.
import { Button, Text } from "@mantine/core";
import { ProofDialog } from "../../shared/reauthentication-dialog.tsx";
import { SecondFactor } from "../../shared/second-factor.tsx";
import { useWords } from "../../shared/words.tsx";
import { LonePage } from "../parts/lone-page.tsx";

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
