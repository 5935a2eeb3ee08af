// The establishment's public address, with its QR code, its poster and its test.
import { Button, Group, Paper, Stack, Text } from "@mantine/core";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EstablishmentMark, establishmentQuery } from "#shared/layout/establishment-mark.tsx";
import { Hint, Pending, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import QrCode from "#shared/qr-code.tsx";
import { setAnswer, useApi } from "#shared/queries.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import paper from "../parts/slip.module.css";
import classes from "./reach.module.css";

const withoutHttps = (origin: string): string => origin.replace(/^https:\/\//, "");

export function PublicAddressCard() {
  const { say } = useWords();
  const { publicAddress: saved, outsidePrintPort: port = 0 } = useQuery(establishmentQuery).data ?? {};
  const { data, error } = useApi("GET /api/v1/establishment/networks");
  const editButton = (
    <AsideButton variant="subtle" label={say("page.edit")} title={say("public-address.title")}>
      {(close) => <AddressForm saved={saved ?? ""} port={port} close={close} />}
    </AsideButton>
  );
  return (
    <Section id="public-address" title={say("public-address.title")} aside={editButton} isBare>
      {data && <Address key={data.links} origin={data.links} isChosen={saved !== undefined} />}
      {saved && port > 0 && <Hint mt="xs">{say("public-address.outside.on", { port: String(port) })}</Hint>}
      {!data && <Pending error={error} height={108} />}
    </Section>
  );
}

function Address({ origin, isChosen }: { readonly origin: string; readonly isChosen: boolean }) {
  const { say } = useWords();
  const trial = useApiAction(
    "POST /api/v1/network/trial",
    { body: { try: "public-address", what: origin } },
    { refetch: false },
  );
  return (
    <Paper withBorder p="sm" className={classes.address}>
      <QrCode text={origin} label={origin} className={classes.code} />
      <Stack gap={4}>
        <Text fw={600}>{withoutHttps(origin)}</Text>
        <Hint role="status">
          {trial.data ? (
            <StatusBadge tone={trial.data.ok ? "ready" : "needs"}>{trial.data.sentence}</StatusBadge>
          ) : (
            say(isChosen ? "public-address.use" : "public-address.none")
          )}
        </Hint>
        <Group gap="xs">
          <AsideButton label={say("public-address.poster")}>
            <Poster origin={origin} />
          </AsideButton>
          {isChosen && <ActionButton action={trial}>{say("public-address.test")}</ActionButton>}
        </Group>
        <ProblemNotice error={trial.error} />
      </Stack>
    </Paper>
  );
}

interface FormProps {
  readonly saved: string;
  /** The port for printing from outside, or 0. */
  readonly port: number;
  readonly close: () => void;
}

function AddressForm({ saved, port, close }: FormProps) {
  const { say, labelled } = useWords();
  const client = useQueryClient();
  const form = useFields({ publicAddress: saved, isOpen: port > 0, outsidePrintPort: String(port || 443) });
  const { publicAddress, isOpen } = form.values;
  const outsidePrintPort = isOpen ? Number(form.values.outsidePrintPort) : 0;
  const body = { publicAddress, ...((isOpen || port > 0) && { outsidePrintPort }) };
  const save = useApiAction("PUT /api/v1/establishment", { body }, (establishment) => {
    setAnswer(client, "GET /api/v1/establishment", establishment);
    close();
  });
  return (
    <Form action={save} isReady={!isOpen || outsidePrintPort > 0}>
      <TextField
        label={say("public-address.title")}
        description={say("public-address.hint")}
        isVerbatim
        {...form.bind("publicAddress")}
      />
      <Hint>{say("public-address.services")}</Hint>
      <SwitchField {...labelled("public-address.outside")} {...form.bind("isOpen")} />
      {isOpen && (
        <TextField
          {...labelled("public-address.port")}
          inputMode="numeric"
          aria-required
          {...form.bind("outsidePrintPort")}
        />
      )}
      <FormFoot label={say("page.save")} />
    </Form>
  );
}

function Poster({ origin }: { readonly origin: string }) {
  const { say } = useWords();
  const address = `${origin}/me`;
  return (
    <Stack>
      <article className={`${paper.slip} ${classes.poster}`}>
        <EstablishmentMark size={56} isStacked />
        <h3>{say("public-address.poster.title")}</h3>
        <QrCode text={address} label={address} className={classes.code} />
        <span>{say("public-address.poster.how")}</span>
        <strong>{withoutHttps(address)}</strong>
        <span>{say("adding.what")}</span>
      </article>
      <Group>
        <Button onClick={() => window.print()}>{say("public-address.poster")}</Button>
      </Group>
    </Stack>
  );
}
