// Loads a component when it is first shown, after the translations have loaded. If loading fails, the rest of
// the page keeps working.
import { type ComponentType, type ReactNode, useEffect, useState } from "react";
import { whenCatalogueLoaded } from "../languages/catalogues.ts";
import { reloadIfReachable } from "../reload.ts";
import { AutoRetry } from "./states.tsx";

export interface LazyFallback {
  readonly coming: ReactNode;
  /** Renders the fallback for a failed load. `again` reloads the page if the box is reachable. */
  readonly lost: (again: () => void) => ReactNode;
  /** Preload the component right after the page's first screen is shown, before the component is needed. */
  readonly early: boolean;
}

const defaultFallback: LazyFallback = {
  coming: null,
  lost: (again) => <AutoRetry again={again} />,
  early: false,
};

interface Source<Props> extends LazyFallback {
  readonly load: () => Promise<ComponentType<Props>>;
  Part?: ComponentType<Props>;
}

export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  fallback: Partial<LazyFallback> = {},
): ComponentType<Props> {
  const source: Source<Props> = { load, ...defaultFallback, ...fallback };
  // Ignore a failed preload: the component is requested again when it is shown.
  if (fallback.early)
    void whenCatalogueLoaded()
      .then(async () => (source.Part = await load()))
      .catch(() => undefined);
  return (props) => <LazyLoader source={source} props={props} />;
}

function LazyLoader<Props extends object>({
  source,
  props,
}: {
  readonly source: Source<Props>;
  readonly props: Props;
}) {
  const [state, setState] = useState<"coming" | "here" | "lost">(source.Part ? "here" : "coming");
  useEffect(() => {
    // Check the React state here, not `source.Part`. A preloaded component can finish loading between the
    // render and this effect. `source.Part` is then already set, but another render is still needed to show
    // the component.
    if (state !== "coming") return;
    // Wait for the remaining translations first, because the component may use them.
    void whenCatalogueLoaded()
      .then(source.load)
      .then(
        (loaded) => {
          source.Part = loaded;
          setState("here");
        },
        () => setState("lost"),
      );
  }, [source, state]);
  if (source.Part) return <source.Part {...props} />;
  return state === "lost" ? source.lost(() => void reloadIfReachable()) : source.coming;
}
