// Shows a printer's last reported status, with buttons to query it again, calibrate it, print a test page or
// remove it.
import { Button, Group, Stack, Text } from "@mantine/core";
import { IconFileText, IconRefresh, IconRuler2, IconTrash } from "@tabler/icons-react";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { reasonSentence } from "../../../daemon/words/reasons.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { ProblemNotice, StatusBadge, toneOfPrinter } from "../../shared/states.tsx";
import { useToast } from "../../shared/toast.tsx";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import { reportsNoCapabilities } from "./capability-fields.tsx";
import { PrinterOptions } from "./printer-options.tsx";
import { PrinterQrCode } from "./printer-qr-code.tsx";
import { usePrinterStateLabel } from "./printer-words.ts";
import { PaperLevels, Supplies } from "./supplies.tsx";

export function PrinterActions({
  printer,
  gone,
}: {
  readonly printer: PrinterView;
  readonly gone: () => void;
}) {
  const { say } = useWords();
  const showToast = useToast();
  const { name, uri, price, comment = "" } = printer;
  const params = { printer: name };
  const savePrinter = (extra: { kept?: string } = {}) =>
    callApi("PUT /api/v1/printers/{printer}", { params, body: { uri, price, comment, ...extra } });
  const refresh = useAction(() => savePrinter());
  const calibrate = useAction(() => callApi("POST /api/v1/printers/{printer}/calibration", { params }));
  const testPage = useAction(() => callApi("POST /api/v1/printers/{printer}/test-page", { params }));
  const remove = useAction(
    () => callApi("DELETE /api/v1/printers/{printer}", { params }),
    ({ kept }) => {
      gone();
      showToast({ sentence: say("admin.printer.removed", { name }), undo: () => savePrinter({ kept }) });
    },
  );
  /** Clear the previous action's result, so that it is not mistaken for this one's. */
  const press = (act: MutationState): void => {
    for (const other of [refresh, calibrate, testPage, remove]) if (!other.isPending) other.reset();
    act.mutate();
  };
  return (
    <Stack mb="lg">
      <PrinterStatus printer={printer} />
      <Group gap="xs">
        <ActionButton icon={IconRefresh} act={refresh} press={press} label={say("admin.printer.again")} />
        {!printer.passesOn && (
          <ActionButton
            icon={IconRuler2}
            act={calibrate}
            press={press}
            label={say("admin.printer.calibrate")}
          />
        )}
        <ActionButton icon={IconFileText} act={testPage} press={press} label={say("test-page")} />
        <ActionButton
          icon={IconTrash}
          act={remove}
          press={press}
          label={say("admin.remove")}
          c="var(--quoin-danger)"
        />
      </Group>
      {calibrate.isPending && <Text role="status">{say("admin.printer.calibrating")}</Text>}
      {testPage.isPending && <Text role="status">{say("test-page.printing")}</Text>}
      {testPage.data && <Text role="status">{say("test-page.printed", { name })}</Text>}
      {refresh.data && !refresh.data.reached && <Text role="status">{refresh.data.sentence}</Text>}
      <Supplies supplies={printer.supplies} />
      <PaperLevels trays={printer.paperLevels} />
      <PrinterOptions printer={printer} />
      <PrinterQrCode name={name} />
      <ProblemNotice error={refresh.error ?? calibrate.error ?? testPage.error ?? remove.error} />
    </Stack>
  );
}

interface MutationState {
  readonly isPending: boolean;
  readonly mutate: () => void;
}

interface ActionButtonProps {
  readonly icon: typeof IconRefresh;
  readonly act: MutationState;
  readonly press: (act: MutationState) => void;
  readonly label: string;
  readonly c?: string;
}

const ActionButton = ({ icon: Icon, act, press, label, ...buttonProps }: ActionButtonProps) => (
  <Button
    variant="default"
    leftSection={<Icon size={18} aria-hidden />}
    loading={act.isPending}
    onClick={() => press(act)}
    {...buttonProps}
  >
    {label}
  </Button>
);

function PrinterStatus({ printer }: { readonly printer: PrinterView }) {
  const { say, when, language } = useWords();
  const describePrinterState = usePrinterStateLabel();
  const { state, reasons, makeModel, color, duplex, askedAt, passesOn, evidence, countsNothing } = printer;
  const capabilities = [
    color === undefined ? undefined : say(color ? "portal.in-color" : "portal.in-black"),
    duplex ? say("portal.two-sided") : undefined,
  ].filter((part) => part !== undefined);
  return (
    <Stack gap="sm">
      <Group gap="xs">
        <StatusBadge tone={toneOfPrinter(state, printer.uri)}>
          {describePrinterState(state, printer.uri)}
        </StatusBadge>
        <Text size="sm" c="dimmed">
          {reasons.flatMap((reason) => reasonSentence(language, reason) ?? []).join(", ")}
        </Text>
      </Group>
      <Facts
        facts={[
          [say("admin.printer.model"), makeModel],
          [
            say("admin.printer.can"),
            capabilities.length === 0 || reportsNoCapabilities(printer) ? undefined : capabilities.join(", "),
          ],
          // Show the "asked" entry only to say that the printer was never queried. Do not show the time in
          // `askedAt`, which would mislead: it is when the printer's data first arrived, not when the printer
          // last responded. The printer's state already shows whether it responds.
          [
            say("admin.printer.asked"),
            askedAt === undefined && !reportsNoCapabilities(printer)
              ? say("admin.printer.never-asked")
              : undefined,
          ],
          [
            say("admin.printer.counts"),
            evidence
              ? say("admin.printer.calibrated", { at: when(evidence.calibratedAt) })
              : say(
                  passesOn
                    ? "admin.printer.passes-on"
                    : countsNothing
                      ? "admin.printer.counts-nothing"
                      : "admin.printer.uncalibrated",
                ),
          ],
          [say("admin.printer.copies"), printer.singleCopies && say("admin.printer.copies.by-box")],
        ]}
      />
    </Stack>
  );
}
