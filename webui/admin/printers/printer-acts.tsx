// Last answer of a printer, and the acts on it.
import { Button, Group, Stack, Text } from "@mantine/core";
import { IconFileText, IconRefresh, IconRuler2, IconTrash } from "@tabler/icons-react";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { reasonSentence } from "../../../daemon/words/reasons.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { State, ProblemNotice, toneOfPrinter } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import { isMute } from "./mute-printer.tsx";
import { PrinterOptions } from "./printer-options.tsx";
import { PrinterCode } from "./printer-code.tsx";
import { PaperLevels, Supplies } from "./supplies.tsx";
import { useWordOfPrinter } from "./printer-words.ts";

export function PrinterActs({ printer, gone }: { readonly printer: PrinterView; readonly gone: () => void }) {
  const { say } = useWords();
  const undo = useUndo();
  const { name, uri, price, comment = "" } = printer;
  const params = { printer: name };
  const put = (more: { kept?: string } = {}) =>
    ask("PUT /api/v1/printers/{printer}", { params, body: { uri, price, comment, ...more } });
  const again = useAct(() => put());
  const calibrate = useAct(() => ask("POST /api/v1/printers/{printer}/calibration", { params }));
  const testPage = useAct(() => ask("POST /api/v1/printers/{printer}/test-page", { params }));
  const remove = useAct(
    () => ask("DELETE /api/v1/printers/{printer}", { params }),
    ({ kept }) => {
      gone();
      undo({ sentence: say("admin.printer.removed", { name }), undo: () => put({ kept }) });
    },
  );
  /** The result of the act before says nothing of this one. */
  const press = (act: ActState): void => {
    for (const before of [again, calibrate, testPage, remove]) if (!before.isPending) before.reset();
    act.mutate();
  };
  return (
    <Stack mb="lg">
      <Said printer={printer} />
      <Group gap="xs">
        <Act icon={IconRefresh} act={again} press={press} label={say("admin.printer.again")} />
        {!printer.passesOn && (
          <Act icon={IconRuler2} act={calibrate} press={press} label={say("admin.printer.calibrate")} />
        )}
        <Act icon={IconFileText} act={testPage} press={press} label={say("test-page")} />
        <Act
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
      {again.data && !again.data.reached && <Text role="status">{again.data.sentence}</Text>}
      <Supplies supplies={printer.supplies} />
      <PaperLevels trays={printer.paperLevels} />
      <PrinterOptions printer={printer} />
      <PrinterCode name={name} />
      <ProblemNotice error={again.error ?? calibrate.error ?? testPage.error ?? remove.error} />
    </Stack>
  );
}

interface ActState {
  readonly isPending: boolean;
  readonly mutate: () => void;
}

interface ActProps {
  readonly icon: typeof IconRefresh;
  readonly act: ActState;
  readonly press: (act: ActState) => void;
  readonly label: string;
  readonly c?: string;
}

const Act = ({ icon: Icon, act, press, label, ...look }: ActProps) => (
  <Button
    variant="default"
    leftSection={<Icon size={18} aria-hidden />}
    loading={act.isPending}
    onClick={() => press(act)}
    {...look}
  >
    {label}
  </Button>
);

function Said({ printer }: { readonly printer: PrinterView }) {
  const { say, when, language } = useWords();
  const wordOf = useWordOfPrinter();
  const { state, reasons, makeModel, color, duplex, askedAt, passesOn, evidence, countsNothing } = printer;
  const can = [
    color === undefined ? undefined : say(color ? "portal.in-color" : "portal.in-black"),
    duplex ? say("portal.two-sided") : undefined,
  ].filter((part) => part !== undefined);
  return (
    <Stack gap="sm">
      <Group gap="xs">
        <State tone={toneOfPrinter(state, printer.uri)}>{wordOf(state, printer.uri)}</State>
        <Text size="sm" c="dimmed">
          {reasons.flatMap((reason) => reasonSentence(language, reason) ?? []).join(", ")}
        </Text>
      </Group>
      <Facts
        facts={[
          [say("admin.printer.model"), makeModel],
          [say("admin.printer.can"), can.length === 0 || isMute(printer) ? undefined : can.join(", ")],
          // The box keeps when it first heard this, not when it heard it last: of one that answers its state says enough.
          [
            say("admin.printer.asked"),
            askedAt === undefined && !isMute(printer) ? say("admin.printer.never-asked") : undefined,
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
