// Buttons that query a printer again, calibrate it, print a test page, take it out of service or remove it.

import { Button, Menu, Text } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { useLocation } from "wouter";
import { Aside } from "#admin/parts/frame/drawer.tsx";
import { Slot } from "#admin/parts/frame/slots.tsx";
import { Allowed } from "#admin/parts/permissions.tsx";
import { MoreMenu } from "#admin/parts/record.tsx";
import { useReviewed } from "#admin/parts/review/review.tsx";
import { undoOf } from "#admin/parts/undo.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { type ApiInput, callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PrinterCalibration, useCalibrating } from "./printer-calibration.tsx";

/** Returns the buttons for the head of a printer's page, and the outcome of the last one, to show below the head. */
export function usePrinterActions(printer: PrinterView) {
  const [, navigate] = useLocation();
  const { say } = useWords();
  const { name, uri, title } = printer;
  const [aside, setAside] = useState<{ readonly title: string; readonly content: ReactNode }>();
  const params = { printer: name };
  const savePrinter = (extra: { keepsDevice?: boolean; outOfService?: boolean }) =>
    callApi("PUT /api/v1/printers/{printer}", { params, body: { uri, ...extra } });
  const isOtherDevice = printer.formerModel !== undefined || printer.reasons.includes("printer-replaced");
  const refresh = useAction(() => savePrinter({ keepsDevice: !isOtherDevice }));
  const service = useAction(() => savePrinter({ keepsDevice: true, outOfService: !printer.outOfService }));
  const calibrating = useCalibrating(name);
  const calibrate = calibrating.print;
  const testPage = useApiAction("POST /api/v1/printers/{printer}/test-page", { params });
  const removal = useApiAction(
    "DELETE /api/v1/printers/{printer}",
    (confirmed: ApiInput<"DELETE /api/v1/printers/{printer}">) => confirmed,
    {
      onSuccess: () => navigate("/admin/printers"),
      toast: (answer) => ({
        sentence: say("admin.printer.removed", { name: title || name }),
        undo: undoOf(answer),
      }),
    },
  );
  const remove = useReviewed(
    removal,
    "DELETE /api/v1/printers/{printer}",
    { params, query: { leaveQueues: "true" } },
    { act: say("admin.remove"), subject: title || name, stays: say("consequences.history") },
  );
  /** Clear the previous action's result, so that it is not mistaken for this one's. */
  const press = (act: { readonly mutate: () => void }): void => {
    for (const other of [refresh, service, calibrate, testPage, remove]) if (!other.isPending) other.reset();
    act.mutate();
  };
  const acts = [
    { act: calibrate, label: say("admin.printer.calibrate") },
    { act: refresh, label: say(isOtherDevice ? "discovery.accept" : "admin.printer.again") },
    { act: testPage, label: say("test-page") },
    { act: service, label: say(printer.outOfService ? "printer.in-service" : "printer.out-of-service") },
  ];
  // At a jam the head needs its room for the repair and the waiting documents.
  const { head = [], menu = [] } = Object.groupBy(acts, ({ act }) =>
    (printer.outOfService ? act !== service : printer.state === "stopped" || act === service) ||
    act === calibrate
      ? "menu"
      : "head",
  );
  const buttons = (
    <>
      {head.map(({ act, label }) => (
        <Button key={label} variant="default" loading={act.isPending} onClick={() => press(act)}>
          {label}
        </Button>
      ))}
      <MoreMenu>
        {menu.map(({ act, label }) => (
          <Menu.Item key={label} disabled={act.isPending} onClick={() => press(act)}>
            {label}
          </Menu.Item>
        ))}
        <Slot
          name="printer-menu"
          with={{ printer: name, showAside: (title, content) => setAside({ title, content }) }}
        />
        <Menu.Item c="var(--quoin-danger)" onClick={() => press(remove)}>
          {say("admin.remove")}
        </Menu.Item>
      </MoreMenu>
    </>
  );
  const outcome = (
    <>
      <Allowed to="printers.change">
        <PrinterCalibration printer={printer} calibrating={calibrating} />
      </Allowed>
      {testPage.isPending && <Text role="status">{say("test-page.printing")}</Text>}
      {testPage.data && <Text role="status">{say("test-page.printed", { name: title || name })}</Text>}
      {refresh.data && !refresh.data.reached && <Text role="status">{refresh.data.sentence}</Text>}
      <ProblemNotice error={refresh.error ?? service.error ?? testPage.error ?? remove.error} />
      <Aside title={aside?.title ?? ""} close={() => setAside(undefined)}>
        {aside?.content}
      </Aside>
    </>
  );
  return { buttons, outcome };
}
