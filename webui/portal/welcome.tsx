// The page behind the QR code of a slip, or the link of a mail. It signs in only after a press, because mail
// filters and camera apps open links by themselves.
import { Anchor, Button, Stack, Text, Title } from "@mantine/core";
import { useAction } from "#shared/actions.ts";
import { callApi, Problem } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { EntryCard } from "#shared/sign-in/entry-card.tsx";
import { forgetOwnDevice, isOwnDevice, OwnDeviceChoice } from "#shared/sign-in/own-device.tsx";
import { CodeStep } from "#shared/sign-in/sign-in-steps.tsx";

const signIn = (secondFactor: object) =>
  callApi("POST /api/v1/session/link", {
    body: { link: location.hash.slice(1), ownDevice: isOwnDevice(), ...secondFactor },
  });

/** Replaces this page, so that the link does not stay in the browser's history. */
function openPortal(): void {
  forgetOwnDevice();
  location.replace("/me");
}

export function WelcomePage() {
  const { say } = useWords();
  const { mutate, error, isPending, isSuccess } = useAction(() => signIn({}), {
    onSuccess: openPortal,
    refetch: false,
  });
  const code = error instanceof Problem ? error.code : undefined;
  return (
    <EntryCard>
      {error instanceof Problem && code === "second-factor-needed" ? (
        <CodeStep asked={error} send={signIn} entered={openPortal} />
      ) : (
        <Stack>
          <Title order={2} size="h3">
            {say("welcome.title")}
          </Title>
          <ProblemNotice error={error} />
          {code !== "slip-ended" && (
            <>
              <Text>{say("welcome.hint")}</Text>
              <OwnDeviceChoice />
              <Button size="md" loading={isPending || isSuccess} onClick={() => mutate()}>
                {say("sign-in.enter")}
              </Button>
            </>
          )}
          <Anchor href="/me" ta="center">
            {say("welcome.with-password")}
          </Anchor>
        </Stack>
      )}
    </EntryCard>
  );
}
