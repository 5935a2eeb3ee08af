// Opens the demo's simulation panel. It is loaded lazily, so that screens at real printers never download it.
import { useState } from "react";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";

const SimulationPanel = lazyComponent(() => import("./simulation-panel.tsx").then((file) => file.default));

const storageKey = "quoin-simulation";
/**
 * The simulation panel starts open only in a window at least this large. In a smaller one it would cover the
 * kiosk screen.
 */
const largeWindowQuery = "(min-width: 1100px) and (min-height: 640px)";

export interface SimulationState {
  readonly open: boolean;
  readonly toggle: () => void;
}

/** Remembers across reloads whether the panel is open. It starts open if the window is large enough. */
export function useSimulation(): SimulationState {
  const [open, setOpen] = useState(
    () =>
      (localStorage.getItem(storageKey) ?? (matchMedia(largeWindowQuery).matches ? "yes" : "no")) === "yes",
  );
  const toggle = (): void => {
    localStorage.setItem(storageKey, open ? "no" : "yes");
    setOpen(!open);
  };
  return { open, toggle };
}

/**
 * Shows the simulation panel. In a small window, it calls `acted` after a simulated card is presented, so
 * that the panel closes and reveals the kiosk screen.
 */
export function Simulation({ acted }: { readonly acted: () => void }) {
  return <SimulationPanel acted={() => (matchMedia(largeWindowQuery).matches ? undefined : acted())} />;
}
