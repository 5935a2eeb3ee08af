// The button that asks for a passkey, at sign-in and in the re-authentication dialog.
import { Stack } from "@mantine/core";
import { IconFingerprint } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useAction } from "../actions.ts";
import { callApi } from "../api.ts";
import { ActionButton } from "../buttons.tsx";
import { useWords } from "../languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "../layout/states.tsx";
import { apiQuery } from "../queries.ts";
import { PasskeyError, signWithPasskey } from "./webauthn.ts";

export const usePasskeys = () =>
  useQuery(apiQuery("GET /api/v1/me/passkeys", { query: { origin: location.origin } }));

export function PasskeyProblem({ error }: { readonly error: unknown }) {
  const { say } = useWords();
  if (!(error instanceof PasskeyError)) return <ProblemNotice error={error} />;
  return (
    <ErrorAlert role="alert">
      {say(error.isDuplicate ? "factor.passkey.exists" : "sign-in.passkey.failed")}
    </ErrorAlert>
  );
}

interface PasskeyButtonProps<T> {
  readonly ask: () => Promise<T>;
  readonly done: (answer: T) => void;
  readonly variant: "filled" | "default";
}

export function PasskeyButton<T>({ ask, done, variant }: PasskeyButtonProps<T>) {
  const { say } = useWords();
  const action = useAction(ask, { onSuccess: done, refetch: false });
  return (
    <>
      <ActionButton
        action={action}
        variant={variant}
        size="md"
        leftSection={<IconFingerprint size={20} aria-hidden />}
      >
        {say("sign-in.passkey")}
      </ActionButton>
      <PasskeyProblem error={action.error} />
    </>
  );
}

async function proveByPasskey(): Promise<void> {
  const passkey = await signWithPasskey(await callApi("POST /api/v1/session/proof/passkey/challenge"));
  await callApi("POST /api/v1/session/proof/passkey", { body: { passkey } });
}

/** Shown only to a user who has a passkey for this address. */
export function PasskeyProofButton({ proven }: { readonly proven: () => void }) {
  const { data } = usePasskeys();
  if (!data?.passkeys.some(({ usable }) => usable)) return null;
  return (
    <Stack mt="md">
      <PasskeyButton ask={proveByPasskey} done={proven} variant="default" />
    </Stack>
  );
}
