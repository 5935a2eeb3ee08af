// Dialog that asks a user for their password again, before a large amount or their second factor is changed.
import { Button, Group, Modal, PasswordInput, Stack, Text } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { ask } from "./api.ts";
import { proveWith } from "./proof.ts";
import { ProblemNotice } from "./states.tsx";
import { useWords } from "./words.tsx";

const aboveAsides = 300;

export function Proof() {
  const { say } = useWords();
  const [answer, setAnswer] = useState<(isProven: boolean) => void>();
  useEffect(() => {
    proveWith(() => new Promise((resolve) => setAnswer(() => resolve)));
    return () => proveWith(undefined);
  }, []);
  const end = (isProven: boolean): void => {
    answer?.(isProven);
    setAnswer(undefined);
  };
  return (
    <Modal.Root opened={answer !== undefined} onClose={() => end(false)} size={400} zIndex={aboveAsides}>
      <Modal.Overlay />
      <Modal.Content bg="var(--quoin-card)">
        <Group justify="space-between" wrap="nowrap" px="md" py="sm">
          <Modal.Title fw={650} fz="lg">
            {say("proof.title")}
          </Modal.Title>
          <Modal.CloseButton aria-label={say("page.close")} />
        </Group>
        <Modal.Body>{answer && <Form proven={() => end(true)} />}</Modal.Body>
      </Modal.Content>
    </Modal.Root>
  );
}

function Form({ proven }: { readonly proven: () => void }) {
  const { say } = useWords();
  const [secret, setSecret] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => ask("POST /api/v1/session/proof", { body: { secret } }),
    onSuccess: proven,
    onError: () => setSecret(""),
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <Text>{say("proof.hint")}</Text>
        <PasswordInput
          label={say("proof.secret")}
          value={secret}
          onChange={(event) => setSecret(event.currentTarget.value)}
          autoComplete="current-password"
          required
          withAsterisk={false}
          data-autofocus
        />
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending}>
            {say("factor.confirm")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
