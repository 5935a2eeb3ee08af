// What the list offers besides printing: photocopies, scans, reprints and more credit. Each opens in the list's place.
import { IconCoins, IconCopy, IconRepeat, IconScan } from "@tabler/icons-react";
import { type ReactElement, type ReactNode, useEffect, useState } from "react";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import { useApi } from "#shared/queries.ts";
import { whereToPaySentence } from "#words/printing/release-steps.ts";
import { usePress } from "./input/keys.ts";
import css from "./kiosk.module.css";
import { PortalCode } from "./portal-code.tsx";
import type { KioskView, ScreenOf, SessionState } from "./screens.ts";
import tiles from "./tiles.module.css";
import { Tile, Tiles, TitleBar } from "./tiles.tsx";
import { useWording } from "./wording.ts";

const ScanPanel = lazyComponent(() => import("./scan-panel.tsx").then((file) => file.default));
const CutUploadPanel = lazyComponent(() => import("./scan-panel.tsx").then((file) => file.CutUploadPanel));

/** Polling interval while the scan panel is open, to update its page count. */
const refreshMs = 1_000;
/** Polling interval for noticing that a scan which was started at the scanner's own panel arrived only in part. */
const uploadRefreshMs = 4_000;

/** The last interrupted upload whose warning was dismissed. React's state would be lost with each new screen. */
let dismissedUpload: string | undefined;

interface Services {
  readonly keys: readonly ReactElement[];
  /** Present while a service is open. */
  readonly panel?: ReactNode;
}

export function useServices(screen: SessionState, view: KioskView): Services {
  const { say } = useWording();
  const [opened, setOpened] = useState<"scan" | "again" | "credit">();
  const [dismissed, setDismissed] = useState(dismissedUpload);
  const { data: scan } = useApi("GET /api/v1/kiosk/scan", {
    enabled: screen.state === "list",
    refetchInterval: ({ state }) =>
      opened === "scan" ? refreshMs : state.data?.uploads ? uploadRefreshMs : false,
    gcTime: 0,
    networkMode: "always",
  });
  const isCut = screen.state === "list" && !opened && (scan?.cutUpload ?? dismissed) !== dismissed;
  const close = (): void => {
    if (isCut) dismissedUpload = scan?.cutUpload;
    setDismissed(dismissedUpload);
    setOpened(undefined);
  };
  useKeyCapture(opened || isCut ? close : undefined);
  if (screen.state !== "list") return { keys: [] };
  const { tills, online, coins } = view.placesToPay;
  const copierKey = screen.copier && (
    <Tile
      key="copier"
      act={{ on: "photocopy" }}
      badge={screen.copier.key}
      lead={<IconCopy aria-hidden />}
      label={say("photocopy.title")}
    />
  );
  const services = [
    {
      name: "scan",
      Icon: IconScan,
      label: say("kiosk.scan"),
      isOffered: scan?.scanners[0] && scan.targets[0],
    },
    { name: "again", Icon: IconRepeat, label: say("job.again"), isOffered: screen.kept },
    {
      name: "credit",
      Icon: IconCoins,
      label: say("pay.title"),
      isOffered: screen.prepays && (coins || online || tills.length > 0),
    },
  ] as const;
  const panels = {
    scan: scan && <ScanPanel scan={scan} close={close} />,
    again: <KeptDocuments screen={screen} close={close} />,
    credit: <CreditAdvice view={view} close={close} />,
  };
  return {
    keys: [
      ...(copierKey ? [copierKey] : []),
      ...services
        .filter(({ isOffered }) => isOffered)
        .map(({ name, Icon, label }) => (
          <Tile key={name} lead={<Icon aria-hidden />} label={label} act={() => setOpened(name)} />
        )),
    ],
    panel: isCut ? <CutUploadPanel close={close} /> : opened && panels[opened],
  };
}

/** Keeps a keyboard's keys from reaching the list for as long as there is a panel to close. */
function useKeyCapture(close: (() => void) | undefined): void {
  useEffect(() => {
    if (!close) return;
    const captureKey = (event: KeyboardEvent): void => {
      if (["Tab", "Shift", "Enter", " "].includes(event.key)) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.key === "*" || event.key === "Escape" || event.key === "Backspace") close();
    };
    window.addEventListener("keydown", captureKey, true);
    return () => window.removeEventListener("keydown", captureKey, true);
  }, [close]);
}

function KeptDocuments({ screen, close }: { readonly screen: ScreenOf<"list">; readonly close: () => void }) {
  const { say, title } = useWording();
  const press = usePress();
  const bringBack = (job: string): void => {
    press({ on: "document", job });
    close();
  };
  return (
    <div className={tiles.body}>
      <TitleBar title={say("job.again")} back={close} />
      <Tiles>
        {screen.kept?.documents.map((each) => (
          <Tile key={each.job} label={title(each.title)} act={() => bringBack(each.job)} />
        ))}
      </Tiles>
    </div>
  );
}

function CreditAdvice({ view, close }: { readonly view: KioskView; readonly close: () => void }) {
  const { say, language } = useWording();
  const { tills, online, coins } = view.placesToPay;
  const sentences = [
    ...(coins ? [say("photocopy.add")] : []),
    ...(online || tills.length > 0 || !coins ? [whereToPaySentence(language, view.placesToPay)] : []),
  ];
  const picture = online && <PortalCode portal={view.portal} />;
  return <Advice title={say("pay.title")} picture={picture} sentences={sentences} close={close} />;
}

interface AdviceProps {
  readonly title: string;
  readonly picture: ReactNode;
  readonly sentences: readonly string[];
  readonly close: () => void;
}

const Advice = ({ title, picture, sentences, close }: AdviceProps) => (
  <div className={tiles.body}>
    <TitleBar title={title} back={close} />
    <div className={tiles.beside}>
      {picture}
      <div className={css.body} data-center={!picture}>
        {sentences.map((text) => (
          <p key={text}>{text}</p>
        ))}
      </div>
    </div>
  </div>
);
