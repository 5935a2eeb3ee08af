// Setup wizard step with all that a photocopy without an account needs: a copier that locks, coins and a screen.
import { Anchor, Button, SimpleGrid, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { CopierView } from "#features/copiers/routes.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import type { SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { hostOf } from "../copiers/copier-form.tsx";
import { CopierTrial } from "../copiers/copier-trial.tsx";
import { copiersQuery } from "../copiers/queries.ts";
import { placesQuery, printersQuery } from "../parts/queries.ts";
import { useConnections } from "../terminals/add-payment-device.tsx";
import { TerminalDevices } from "../terminals/terminal-devices.tsx";
import { TerminalForm } from "../terminals/terminal-form.tsx";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";
import { ReaderPart } from "./terminal-reader.tsx";
import { ScreenPart } from "./terminal-screen.tsx";

export function PhotocopyStep({ isDone, card, setCard, next, back }: StepProps) {
  const { say } = useWords();
  return (
    <WizardStep
      title={say("first-run.photocopy")}
      hint={say("first-run.photocopy.hint")}
      back={back}
      skip={isDone ? undefined : next}
      actions={isDone && <Button onClick={next}>{say("first-run.next")}</Button>}
    >
      <Equipment card={card} setCard={setCard} />
    </WizardStep>
  );
}

type CardProps = Pick<StepProps, "card" | "setCard">;

function Equipment(shown: CardProps) {
  const { say } = useWords();
  const { data, error } = useQuery(copiersQuery);
  const { data: places, error: placesError } = useQuery(placesQuery);
  const terminals = places?.flatMap(({ terminal }) => terminal ?? []);
  const { data: printers, error: printersError } = useQuery(printersQuery);
  if (!data || !terminals || !printers)
    return <Pending error={error ?? placesError ?? printersError} height={320} />;
  const copier = data.copiers.find((each) => each.interface === "coin-box");
  const terminal = terminals.find(({ name }) => name === copier?.terminal) ?? terminals[0];
  const printer = printers.find(({ name }) => name === terminal?.printers[0]) ?? printers[0];
  if (!printer) return <Text>{say("first-run.photocopy.no-printer")}</Text>;
  if (!terminal) return <TerminalForm printer={printer.name} done={() => undefined} />;
  return <CopyPoint printer={printer} terminal={terminal} copier={copier} {...shown} />;
}

interface PointProps extends CardProps {
  readonly printer: PrinterView;
  readonly terminal: SiteTerminal;
  readonly copier: CopierView | undefined;
}

/** One form installs the copier and the coin acceptor. The trials, the screen and the reader then follow by themselves. */
function CopyPoint({ printer, terminal, copier, ...shown }: PointProps) {
  const { name, uri, color = false } = printer;
  const { say, printerName } = useWords();
  const [port, another] = useConnections("cash") ?? [];
  const acceptor = another || terminal.devices.some(({ kind }) => kind === "cash") ? undefined : port;
  const form = useFields({
    module: copier?.module ?? "",
    color: copier ? copier.profile === "two-lines" : color,
    coins: true,
  });
  const [isCorrecting, setCorrecting] = useState(false);
  const install = useAction(async () => {
    await callApi("PUT /api/v1/copiers/{copier}", {
      params: { copier: copier?.name ?? name },
      body: {
        ...(!copier && { printer: name, address: hostOf(uri), terminal: terminal.name }),
        interface: "coin-box",
        module: form.values.module.trim(),
        profile: form.values.color ? "two-lines" : "one-line",
      },
    });
    setCorrecting(false);
    if (acceptor && form.values.coins)
      await callApi("POST /api/v1/terminals/{terminal}/devices", {
        params: { terminal: terminal.name },
        body: { ...acceptor.body, kind: "cash" },
      });
  });
  if (!copier || isCorrecting || install.isPending)
    return (
      <Form record={printer} action={install} maw={560}>
        <TextField
          label={say("first-run.photocopy.module")}
          description={say("first-run.photocopy.module.hint", { printer: printerName(name) })}
          placeholder="192.168.1.50"
          {...form.bind("module")}
          isVerbatim
          required
        />
        <CheckboxField label={say("first-run.photocopy.color")} {...form.bind("color")} />
        {acceptor && (
          <CheckboxField
            label={say("first-run.photocopy.coins")}
            description={acceptor.label}
            {...form.bind("coins")}
          />
        )}
        <Text>{say("first-run.photocopy.trial")}</Text>
        <FormFoot label={say("first-run.photocopy.install")} />
      </Form>
    );
  const isPayable = terminal.devices.some(({ payment, state }) => payment && state === "ready");
  const isLocked = copier.control === "locked";
  return (
    <SimpleGrid cols={{ base: 1, md: isLocked ? 3 : 2 }} spacing="md">
      <Stack gap="xs">
        <CopierTrial copier={copier} startsAtOnce={!install.isIdle} />
        <Anchor component="button" ta="left" onClick={() => setCorrecting(true)} size="sm">
          {say("first-run.photocopy.copier.change")}
        </Anchor>
        {!isPayable && <ProblemNotice error={install.error} />}
        {isLocked && isPayable && <Text>{say("first-run.photocopy.payable")}</Text>}
        {isLocked && !isPayable && <TerminalDevices terminal={terminal} />}
      </Stack>
      {isLocked && <ScreenPart printer={printer} terminal={terminal} />}
      {isLocked && <ReaderPart printer={printer} terminal={terminal} {...shown} />}
    </SimpleGrid>
  );
}
