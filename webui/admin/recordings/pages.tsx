// What recordings add to the console's pages.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { SlotFillers } from "../parts/frame/slots.tsx";

export const recordingSlots: SlotFillers = {
  "printer-menu": lazySection(() => import("./recording.tsx").then((file) => file.RecordingMenuItem), 32),
  "device-foot": lazySection(() => import("./recording.tsx").then((file) => file.RecordingButton), 36),
};
