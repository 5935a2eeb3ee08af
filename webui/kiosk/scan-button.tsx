// Scan button, shown at terminals that have a scanner.
import { IconScan } from "@tabler/icons-react";
import { useState } from "react";
import { lazyComponent } from "../shared/lazy-component.tsx";
import { useApi } from "../shared/queries.ts";
import { Tile } from "./tiles.tsx";
import { useWording } from "./wording.ts";

const ScanPanel = lazyComponent(() => import("./scan-panel.tsx").then((file) => file.default));
const CutUploadPanel = lazyComponent(() => import("./scan-panel.tsx").then((file) => file.CutUploadPanel));

/** Polling interval while the scan panel is open, to update its page count. */
const refreshMs = 1_000;
/**
 * Polling interval for noticing that a scan's upload was interrupted, when the user started the scan at the
 * scanner's own control panel.
 */
const uploadRefreshMs = 4_000;

/**
 * The last interrupted scan upload whose warning the user dismissed. It is kept in the module, because React
 * state would be lost whenever the job list and this button are remounted.
 */
let dismissedUpload: string | undefined;

export function useCanScan(): boolean {
  const { data } = useApi("GET /api/v1/kiosk/scan", { gcTime: 0, networkMode: "always" });
  return data !== undefined && data.scanners.length > 0 && data.targets.length > 0;
}

export function ScanButton() {
  const { say } = useWording();
  const [isOpen, setOpen] = useState(false);
  const [dismissed, setDismissed] = useState(dismissedUpload);
  const { data } = useApi("GET /api/v1/kiosk/scan", {
    refetchInterval: ({ state }) => (isOpen ? refreshMs : state.data?.uploads ? uploadRefreshMs : false),
    gcTime: 0,
    networkMode: "always",
  });
  const canScan = useCanScan();
  if (!data) return null;
  const showsCutUpload = !isOpen && data.cutUpload !== undefined && data.cutUpload !== dismissed;
  const dismiss = (): void => {
    dismissedUpload = data.cutUpload;
    setDismissed(data.cutUpload);
  };
  return (
    <>
      {canScan && (
        <Tile lead={<IconScan aria-hidden />} label={say("kiosk.scan")} act={() => setOpen(true)} />
      )}
      {canScan && isOpen && <ScanPanel scan={data} close={() => setOpen(false)} />}
      {showsCutUpload && <CutUploadPanel close={dismiss} />}
    </>
  );
}
