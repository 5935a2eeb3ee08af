// Opens the demonstration's strip. Its contents are loaded only then: no screen beside a real printer pays for it.
import { useState } from "react";
import { lazyComponent } from "../shared/lazy-component.tsx";

const Strip = lazyComponent(() => import("./strip.tsx").then((file) => file.default));

const keptOpen = "quoin-simulation";
/** Below this the strip would cover what it shows. */
const roomy = "(min-width: 1100px) and (min-height: 640px)";

export interface SimulationState {
  readonly open: boolean;
  readonly toggle: () => void;
}

/** Keeps whether the strip is open, also over a reload; at first it is open where the window has room. */
export function useSimulation(): SimulationState {
  const [open, setOpen] = useState(
    () => (localStorage.getItem(keptOpen) ?? (matchMedia(roomy).matches ? "yes" : "no")) === "yes",
  );
  const toggle = (): void => {
    localStorage.setItem(keptOpen, open ? "no" : "yes");
    setOpen(!open);
  };
  return { open, toggle };
}

/** Shows the strip. `acted`: a card was held up, and a strip that covers the screen makes way for what it shows. */
export function Simulation({ acted }: { readonly acted: () => void }) {
  return <Strip acted={() => (matchMedia(roomy).matches ? undefined : acted())} />;
}
