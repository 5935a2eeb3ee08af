// Dialog that asks for re-authentication, before a large amount is moved or somebody is given access.
import { Group, Modal, Text } from "@mantine/core";
import { useEffect, useState } from "react";
import { useApiAction } from "../actions.ts";
import { Form, FormFoot, PasswordField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";
import { PasskeyProofButton } from "./passkey-button.tsx";
import { addProver } from "./reauthentication.ts";
import { ServiceProofButtons } from "./service-proof-buttons.tsx";

const zIndexAboveDrawers = 300;

export function ProofDialog() {
  const { say } = useWords();
  const [resolveProof, setResolveProof] = useState<(isProven: boolean) => void>();
  useEffect(() => addProver(() => new Promise((resolve) => setResolveProof(() => resolve))), []);
  const finish = (isProven: boolean): void => {
    resolveProof?.(isProven);
    setResolveProof(undefined);
  };
  return (
    <Modal.Root
      opened={resolveProof !== undefined}
      onClose={() => finish(false)}
      size={400}
      zIndex={zIndexAboveDrawers}
    >
      <Modal.Overlay />
      <Modal.Content bg="var(--quoin-card)">
        <Group justify="space-between" wrap="nowrap" px="md" py="sm">
          <Modal.Title fw={650} fz="lg">
            {say("proof.title")}
          </Modal.Title>
          <Modal.CloseButton aria-label={say("page.close")} />
        </Group>
        <Modal.Body>
          {resolveProof && <PasswordForm proven={() => finish(true)} />}
          {resolveProof && <PasskeyProofButton proven={() => finish(true)} />}
          {resolveProof && <ServiceProofButtons proven={() => finish(true)} />}
        </Modal.Body>
      </Modal.Content>
    </Modal.Root>
  );
}

function PasswordForm({ proven }: { readonly proven: () => void }) {
  const { say } = useWords();
  const [secret, setSecret] = useState("");
  const prove = useApiAction(
    "POST /api/v1/session/proof",
    { body: { secret } },
    { onSuccess: proven, onError: () => setSecret(""), refetch: false },
  );
  return (
    <Form action={prove}>
      <Text>{say("proof.hint")}</Text>
      <PasswordField
        label={say("proof.secret")}
        value={secret}
        change={setSecret}
        autoComplete="current-password"
        required
        withAsterisk={false}
        data-autofocus
      />
      <FormFoot label={say("factor.confirm")} />
    </Form>
  );
}
