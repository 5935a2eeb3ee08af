// Scans at the terminal: how, and where to; then the pages as they come, their size and price before they are sent, and what became of them.
import { UnstyledButton } from "@mantine/core";
import { IconPlayerStop, IconScan, IconSend, IconTrash, IconX } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { createPortal } from "react-dom";
import type { KioskScanView } from "../../daemon/features/scans/routes.ts";
import { formatBytes } from "../../daemon/words/format.ts";
import { useAct } from "../shared/act.ts";
import { ask } from "../shared/api.ts";
import { Act, Body, Heading, Rail, still } from "./act.tsx";
import css from "./kiosk.module.css";
import panel from "./scan-panel.module.css";
import { useWording } from "./wording.ts";

type Target = KioskScanView["targets"][number];

interface Props {
  readonly scan: KioskScanView;
  readonly close: () => void;
}

export default function ScanPanel({ scan, close }: Props) {
  // A scan that ended before the panel was opened is not shown again.
  const [isFresh, setFresh] = useState(scan.state !== "scanning" && scan.state !== "ready");
  useOwnKeys(close);
  const stage = isFresh || scan.state === undefined ? undefined : scan.state;
  return createPortal(
    <div className={`${css.base} ${panel.panel}`} role="dialog" aria-modal="true">
      {stage === undefined && <Choices scan={scan} close={close} begun={() => setFresh(false)} />}
      {stage === "scanning" && <Running scan={scan} />}
      {stage === "ready" && <Ready scan={scan} />}
      {(stage === "done" || stage === "failed") && (
        <Ended scan={scan} close={close} again={() => setFresh(true)} />
      )}
    </div>,
    document.body,
  );
}

/** Tells that only a part has come of a scan that was started at the scanner's own panel. */
export function CutUploadPanel({ close }: Pick<Props, "close">) {
  const { say } = useWording();
  useOwnKeys(close);
  return createPortal(
    <div
      className={`${css.base} ${panel.panel}`}
      role="alertdialog"
      aria-modal="true"
      aria-label={say("kiosk.scan.cut")}
    >
      <Body center>
        <Heading>{say("kiosk.scan.cut")}</Heading>
        <p className={css.warning}>{say("scan.cut.transfer")}</p>
      </Body>
      <Rail>
        <Act keys="" kind="main" icon={IconX} label={say("kiosk.scan.close")} act={close} />
      </Rail>
    </div>,
    document.body,
  );
}

/** Keys of the pad are not meant for the list that lies below. */
function useOwnKeys(close: () => void): void {
  useEffect(() => {
    const take = (event: KeyboardEvent): void => {
      if (["Tab", "Shift", "Enter", " "].includes(event.key)) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.key === "*" || event.key === "Escape" || event.key === "Backspace") close();
    };
    window.addEventListener("keydown", take, true);
    return () => window.removeEventListener("keydown", take, true);
  }, [close]);
}

const colors = ["color", "grey"] as const;
const sides = ["one-sided", "two-sided"] as const;
const papers = [
  { value: "a4", label: "A4" },
  { value: "a3", label: "A3" },
  { value: "letter", label: "Letter" },
  { value: "legal", label: "Legal" },
] as const;
type Size = "any" | (typeof papers)[number]["value"];

function Choices({ scan, close, begun }: Props & { readonly begun: () => void }) {
  const { say, language } = useWording();
  const { scanners, targets, mailBytes } = scan;
  const [scanner, setScanner] = useState(scanners[0]?.name ?? "");
  const [color, setColor] = useState<(typeof colors)[number]>("color");
  const [side, setSide] = useState<(typeof sides)[number]>("one-sided");
  const [size, setSize] = useState<Size>("any");
  const [to, setTo] = useState<Target>(scan.to ?? targets[0] ?? "portal");
  const client = useQueryClient();
  const starting = useAct(
    () =>
      ask("POST /api/v1/kiosk/scan", { body: { scanner, color, duplex: side === "two-sided", size, to } }),
    (now) => {
      client.setQueryData(["kiosk", "scan"], now);
      begun();
    },
  );
  return (
    <>
      <Body>
        <Heading quiet>{say("kiosk.scan.title")}</Heading>
        <p className={css.text}>{say("kiosk.scan.hint")}</p>
        {scanners.length > 1 && (
          <Choice
            options={scanners.map(({ name, title }) => ({ value: name, label: title ?? name }))}
            value={scanner}
            choose={setScanner}
          />
        )}
        <Choice
          options={colors.map((value) => ({ value, label: say(`kiosk.scan.${value}`) }))}
          value={color}
          choose={setColor}
        />
        <Choice
          options={sides.map((value) => ({ value, label: say(`kiosk.scan.${value}`) }))}
          value={side}
          choose={setSide}
        />
        <Choice<Size>
          narrow
          options={[{ value: "any", label: say("kiosk.scan.any-size") }, ...papers]}
          value={size}
          choose={setSize}
        />
        <Choice
          options={targets.map((target) => ({
            value: target,
            label: say(`scan.to.${target}`),
            ...(target === "mail"
              ? { note: say("kiosk.scan.mail.most", { size: formatBytes(language, mailBytes) }) }
              : {}),
          }))}
          value={to}
          choose={setTo}
        />
        {starting.error && <p className={css.warning}>{starting.error.message}</p>}
      </Body>
      <Rail>
        <Act keys="" icon={IconX} label={say("kiosk.scan.close")} act={close} />
        <Act
          keys=""
          kind="main"
          icon={IconScan}
          label={say("kiosk.scan.start")}
          disabled={starting.isPending}
          act={() => starting.mutate()}
        />
      </Rail>
    </>
  );
}

interface ChoiceProps<Value extends string> {
  readonly options: readonly { readonly value: Value; readonly label: string; readonly note?: string }[];
  readonly value: Value;
  readonly choose: (value: Value) => void;
  /** Its labels are short: all fit on one line. */
  readonly narrow?: true;
}

function Choice<Value extends string>({ options, value, choose, narrow }: ChoiceProps<Value>) {
  return (
    <div className={panel.choice} data-narrow={narrow}>
      {options.map((option) => (
        <UnstyledButton
          {...still}
          key={option.value}
          className={panel.option}
          aria-pressed={option.value === value}
          onClick={() => choose(option.value)}
        >
          <span>{option.label}</span>
          {option.note !== undefined && <span className={panel.note}>{option.note}</span>}
        </UnstyledButton>
      ))}
    </div>
  );
}

function Running({ scan: { pages = 0 } }: Pick<Props, "scan">) {
  const { say } = useWording();
  const stopping = useAct(() => ask("DELETE /api/v1/kiosk/scan"));
  return (
    <>
      <Body center>
        <IconScan aria-hidden className={css.emblem} data-tone="card" stroke={1.5} />
        <Heading>{say("kiosk.scan.running", { n: pages })}</Heading>
      </Body>
      <Rail>
        <Act
          keys=""
          icon={IconPlayerStop}
          label={say("kiosk.scan.stop")}
          disabled={stopping.isPending}
          act={() => stopping.mutate()}
        />
      </Rail>
    </>
  );
}

/** Pages, size and price of a scan, before it is sent or deleted. */
function Ready({ scan }: Pick<Props, "scan">) {
  const { say, language, money } = useWording();
  const { pages = 0, bytes = 0, price = 0, counted, cutReason: cut, to = "portal", mailBytes } = scan;
  const client = useQueryClient();
  const answering = useAct(
    (act: "send" | "discard") => ask("PUT /api/v1/kiosk/scan", { body: { act } }),
    (now) => client.setQueryData(["kiosk", "scan"], now),
  );
  const isTooLarge = to === "mail" && bytes > mailBytes;
  const goesTo = cut || isTooLarge ? "portal" : to;
  return (
    <>
      <Body center>
        <Heading>{say("kiosk.scan.done", { n: pages, size: formatBytes(language, bytes) })}</Heading>
        {(cut || isTooLarge) && (
          <p className={css.warning}>{say(cut ? `scan.cut.${cut}` : "kiosk.scan.ready.large")}</p>
        )}
        <p className={css.text}>{say(`kiosk.scan.ready.${goesTo}`)}</p>
        {counted && price > 0 && <p className={css.text}>{say("kiosk.scan.ready.counted")}</p>}
        {answering.error && <p className={css.warning}>{answering.error.message}</p>}
      </Body>
      <Rail>
        <Act
          keys=""
          icon={IconTrash}
          label={say("kiosk.scan.discard")}
          disabled={answering.isPending}
          act={() => answering.mutate("discard")}
        />
        <Act
          keys=""
          kind="main"
          icon={IconSend}
          label={say(goesTo === "portal" ? "kiosk.scan.keep" : "kiosk.scan.send")}
          sum={money(price)}
          disabled={answering.isPending}
          act={() => answering.mutate("send")}
        />
      </Rail>
    </>
  );
}

function Ended({ scan, close, again }: Props & { readonly again: () => void }) {
  const { say, language } = useWording();
  const { state, pages = 0, bytes = 0, cutReason: cut, sentence = "", to = "portal", mailBytes } = scan;
  const isTooLarge = to === "mail" && bytes > mailBytes;
  return (
    <>
      <Body center>
        {state === "done" ? (
          <>
            <Heading>{say("kiosk.scan.done", { n: pages, size: formatBytes(language, bytes) })}</Heading>
            <p className={css.text}>
              {cut
                ? say(`scan.cut.${cut}`)
                : isTooLarge
                  ? say("kiosk.scan.done.large")
                  : say(`kiosk.scan.done.${to}`)}
            </p>
          </>
        ) : (
          <Heading>{sentence}</Heading>
        )}
      </Body>
      <Rail>
        <Act keys="" icon={IconScan} label={say("kiosk.scan.again")} act={again} />
        <Act keys="" kind="main" icon={IconX} label={say("kiosk.scan.close")} act={close} />
      </Rail>
    </>
  );
}
