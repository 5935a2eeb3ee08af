// Button for a scan, at terminals that have a scanner beside them.
import { IconScan } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { ask } from "../shared/api.ts";
import { lazyComponent } from "../shared/lazy-component.tsx";
import { Act } from "./act.tsx";
import { useWording } from "./wording.ts";

const ScanPanel = lazyComponent(() => import("./scan-panel.tsx").then((file) => file.default));
const CutUploadPanel = lazyComponent(() => import("./scan-panel.tsx").then((file) => file.CutUploadPanel));

/** While a scan runs, its pages are counted on the screen. */
const refreshMs = 1_000;
/** Beside a scanner that sends from its own panel, the screen looks out for a transfer that broke. */
const uploadRefreshMs = 4_000;

/** The last broken upload that was shown. It outlives the button, which comes and goes with the list. */
let dismissedUpload: string | undefined;

export function ScanAct() {
  const { say } = useWording();
  const [isOpen, setOpen] = useState(false);
  const [dismissed, setDismissed] = useState(dismissedUpload);
  const { data } = useQuery({
    queryKey: ["kiosk", "scan"],
    queryFn: () => ask("GET /api/v1/kiosk/scan"),
    refetchInterval: ({ state }) => (isOpen ? refreshMs : state.data?.uploads ? uploadRefreshMs : false),
    gcTime: 0,
    networkMode: "always",
  });
  if (!data) return null;
  const showsCutUpload = !isOpen && data.cutUpload !== undefined && data.cutUpload !== dismissed;
  const dismiss = (): void => {
    dismissedUpload = data.cutUpload;
    setDismissed(data.cutUpload);
  };
  const canScan = data.scanners.length > 0 && data.targets.length > 0;
  return (
    <>
      {canScan && <Act keys="" icon={IconScan} label={say("kiosk.scan")} act={() => setOpen(true)} />}
      {canScan && isOpen && <ScanPanel scan={data} close={() => setOpen(false)} />}
      {showsCutUpload && <CutUploadPanel close={dismiss} />}
    </>
  );
}
