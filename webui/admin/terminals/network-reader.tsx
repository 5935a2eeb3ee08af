// Adds a card reader that has a network address to a terminal.
import { Button, Group } from "@mantine/core";
import { useState } from "react";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import type { useBoxChoice } from "./terminal-box.tsx";

interface Props {
  /** Gives the terminal's name. The first run makes the terminal only now. */
  readonly getTerminal: () => string | Promise<string>;
  /** If absent, the reader is this box's. */
  readonly box?: ReturnType<typeof useBoxChoice>;
}

export function NetworkReaderForm({ getTerminal, box }: Props) {
  const { say, labelled } = useWords();
  const [address, setAddress] = useState<string>();
  const add = useAction(
    async (readerAddress: string) =>
      callApi("POST /api/v1/terminals/{terminal}/devices", {
        params: { terminal: await getTerminal() },
        query: box?.query ?? {},
        body: { address: readerAddress.trim() },
      }),
    () => setAddress(undefined),
  );
  if (address === undefined)
    return (
      <Group>
        <Button variant="default" onClick={() => setAddress("")}>
          {say("admin.reader.network")}
        </Button>
      </Group>
    );
  return (
    <Form action={add} isReady={box?.isReady ?? true} onSubmit={() => add.mutate(address)} gap="xs">
      <TextField
        {...labelled("admin.reader.address")}
        placeholder="10.0.0.9:4001"
        data-path="address"
        change={setAddress}
        value={address}
        maxLength={maxLengthOf("POST /api/v1/terminals/{terminal}/devices", "address")}
        isVerbatim
        required
        withAsterisk={false}
        data-autofocus
      />
      {box?.field}
      <FormFoot label={say("admin.reader.network")} />
    </Form>
  );
}
