// Scanning from the terminal, in four steps: options and destination, progress, size and price before
// sending, and the result.

import { IconPlayerStop, IconScan, IconSend, IconTrash, IconX } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { KioskScanView } from "#features/scans/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Bound } from "#shared/forms/form.tsx";
import { setAnswer } from "#shared/queries.ts";
import { formatBytes } from "#words/format.ts";
import { offerSentences, priceOrOfferedText } from "#words/money/offered-pages.ts";
import { placeUsage } from "#words/place-usage.ts";
import { ButtonBar, Emblem, Heading, KeyButton, ScreenBody } from "./controls.tsx";
import css from "./kiosk.module.css";
import panel from "./scan-panel.module.css";
import tiles from "./tiles.module.css";
import { Tile, TileGroup, Tiles, TitleBar } from "./tiles.tsx";
import { useWording } from "./wording.ts";

type Target = KioskScanView["targets"][number];

interface Props {
  readonly scan: KioskScanView;
  readonly close: () => void;
}

export default function ScanPanel({ scan, close }: Props) {
  const { say } = useWording();
  // True if no scan was running or awaiting review when the panel opened, so that an earlier, finished scan
  // is not shown again.
  const [isFresh, setFresh] = useState(scan.state !== "scanning" && scan.state !== "ready");
  const stage = isFresh || scan.state === undefined ? undefined : scan.state;
  return (
    <div className={panel.panel} role="dialog" aria-label={say("kiosk.scan")}>
      {stage === undefined && <ScanOptions scan={scan} close={close} begun={() => setFresh(false)} />}
      {stage === "scanning" && <ScanProgress scan={scan} />}
      {stage === "ready" && <ScanReview scan={scan} />}
      {(stage === "done" || stage === "failed") && (
        <ScanResult scan={scan} close={close} again={() => setFresh(true)} />
      )}
    </div>
  );
}

/** Warns that a scan started at the scanner's own panel arrived only in part. */
export function CutUploadPanel({ close }: Pick<Props, "close">) {
  const { say } = useWording();
  return (
    <div className={panel.panel} role="alertdialog" aria-label={say("kiosk.scan.cut")}>
      <ScreenBody>
        <Heading>{say("kiosk.scan.cut")}</Heading>
        <p className={css.warning}>{say("scan.cut.transfer")}</p>
      </ScreenBody>
      <ButtonBar>
        <KeyButton kind="main" icon={IconX} label={say("kiosk.scan.close")} act={close} />
      </ButtonBar>
    </div>
  );
}

const colors = ["color", "grey"] as const;
const sides = ["one-sided", "two-sided"] as const;
const metricPapers = [
  { value: "a4", label: "A4" },
  { value: "a3", label: "A3" },
] as const;
const inchPapers = [
  { value: "letter", label: "Letter" },
  { value: "legal", label: "Legal" },
] as const;
type Size = "any" | (typeof metricPapers | typeof inchPapers)[number]["value"];

function ScanOptions({ scan, close, begun }: Props & { readonly begun: () => void }) {
  const { say, language } = useWording();
  const { scanners, targets, mailBytes } = scan;
  const [scanner, setScanner] = useState(scanners[0]?.name ?? "");
  const [color, setColor] = useState<(typeof colors)[number]>("color");
  const [side, setSide] = useState<(typeof sides)[number]>("one-sided");
  const [size, setSize] = useState<Size>("any");
  const [to, setTo] = useState<Target>(scan.to ?? targets[0] ?? "portal");
  const papers =
    placeUsage().paper === "letter" ? [...inchPapers, ...metricPapers] : [...metricPapers, ...inchPapers];
  const client = useQueryClient();
  const start = useApiAction(
    "POST /api/v1/kiosk/scan",
    { body: { scanner, color, duplex: side === "two-sided", size, to } },
    (updated) => {
      setAnswer(client, "GET /api/v1/kiosk/scan", updated);
      begun();
    },
  );
  return (
    <div className={tiles.body}>
      <TitleBar title={say("kiosk.scan.title")} back={close}>
        <Tile
          lead={<IconScan aria-hidden />}
          label={say("kiosk.scan.start")}
          disabled={start.isPending}
          act={() => start.mutate()}
        />
      </TitleBar>
      {start.error ? (
        <p className={css.warning}>{start.error.message}</p>
      ) : (
        <p className={`${css.text} ${panel.hint}`}>{say("kiosk.scan.hint")}</p>
      )}
      <Tiles>
        {scanners.length > 1 && (
          <OptionGroup
            options={scanners.map(({ name, title }) => ({ value: name, label: title ?? name }))}
            value={scanner}
            change={setScanner}
          />
        )}
        <div className={tiles.actions}>
          <OptionGroup
            options={colors.map((value) => ({ value, label: say(`kiosk.scan.${value}`) }))}
            value={color}
            change={setColor}
          />
          <OptionGroup
            options={sides.map((value) => ({ value, label: say(`kiosk.scan.${value}`) }))}
            value={side}
            change={setSide}
          />
        </div>
        <OptionGroup
          options={targets.map((target) => ({
            value: target,
            label: say(`scan.to.${target}`),
            ...(target === "mail"
              ? { note: say("kiosk.scan.mail.most", { size: formatBytes(language, mailBytes) }) }
              : {}),
          }))}
          value={to}
          change={setTo}
        />
        <OptionGroup<Size>
          options={[{ value: "any", label: say("kiosk.scan.any-size") }, ...papers]}
          value={size}
          change={setSize}
        />
      </Tiles>
    </div>
  );
}

interface OptionGroupProps<Value extends string> extends Bound<Value> {
  readonly options: readonly { readonly value: Value; readonly label: string; readonly note?: string }[];
}

function OptionGroup<Value extends string>({ options, value, change }: OptionGroupProps<Value>) {
  return (
    <TileGroup>
      {options.map(({ value: option, label, note }) => (
        <Tile key={option} label={label} note={note} isChosen={option === value} act={() => change(option)} />
      ))}
    </TileGroup>
  );
}

function ScanProgress({ scan: { pages = 0 } }: Pick<Props, "scan">) {
  const { say } = useWording();
  const stop = useApiAction("DELETE /api/v1/kiosk/scan", {});
  return (
    <>
      <ScreenBody>
        <Emblem icon={IconScan} />
        <Heading>{say("kiosk.scan.running", { n: pages })}</Heading>
      </ScreenBody>
      <ButtonBar>
        <KeyButton
          icon={IconPlayerStop}
          label={say("kiosk.scan.stop")}
          disabled={stop.isPending}
          act={() => stop.mutate()}
        />
      </ButtonBar>
    </>
  );
}

/** Shows a finished scan's pages, size and price, with buttons to send or discard it. */
function ScanReview({ scan }: Pick<Props, "scan">) {
  const wording = useWording();
  const { say, language } = wording;
  const { pages = 0, bytes = 0, price = 0, counted, cutReason: cut, to = "portal", mailBytes } = scan;
  const client = useQueryClient();
  const decision = useApiAction(
    "PUT /api/v1/kiosk/scan",
    (act: "send" | "discard") => ({ body: { act } }),
    (updated) => setAnswer(client, "GET /api/v1/kiosk/scan", updated),
  );
  const isTooLarge = to === "mail" && bytes > mailBytes;
  const destination = cut || isTooLarge ? "portal" : to;
  return (
    <>
      <ScreenBody>
        <Heading>{say("kiosk.scan.done", { n: pages, size: formatBytes(language, bytes) })}</Heading>
        {(cut || isTooLarge) && (
          <p className={css.warning}>{say(cut ? `scan.cut.${cut}` : "kiosk.scan.ready.large")}</p>
        )}
        <p className={css.text}>{say(`kiosk.scan.ready.${destination}`)}</p>
        {offerSentences(wording, scan).map((text) => (
          <p key={text} className={css.text}>
            {text}
          </p>
        ))}
        {counted && price > 0 && <p className={css.text}>{say("kiosk.scan.ready.counted")}</p>}
        {decision.error && <p className={css.warning}>{decision.error.message}</p>}
      </ScreenBody>
      <ButtonBar>
        <KeyButton
          icon={IconTrash}
          label={say("kiosk.scan.discard")}
          disabled={decision.isPending}
          act={() => decision.mutate("discard")}
        />
        <KeyButton
          kind="main"
          icon={IconSend}
          label={say(destination === "portal" ? "kiosk.scan.keep" : "kiosk.scan.send")}
          sum={priceOrOfferedText(wording, scan)}
          disabled={decision.isPending}
          act={() => decision.mutate("send")}
        />
      </ButtonBar>
    </>
  );
}

function ScanResult({ scan, close, again }: Props & { readonly again: () => void }) {
  const { say, language } = useWording();
  const { state, pages = 0, bytes = 0, cutReason: cut, sentence = "", to = "portal", mailBytes } = scan;
  const isTooLarge = to === "mail" && bytes > mailBytes;
  return (
    <>
      <ScreenBody>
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
      </ScreenBody>
      <ButtonBar>
        <KeyButton icon={IconScan} label={say("kiosk.scan.again")} act={again} />
        <KeyButton kind="main" icon={IconX} label={say("kiosk.scan.close")} act={close} />
      </ButtonBar>
    </>
  );
}
