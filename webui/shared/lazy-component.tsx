// A component that is fetched when it is first shown, with the sentences it says. One that does not come leaves the rest of the page as it is.
import { type ComponentType, type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { beginAnew } from "./anew.ts";
import { allSentences } from "./catalogues.ts";

export interface LazyFallback {
  readonly coming: ReactNode;
  /** `again` begins the page anew, once the box answers. */
  readonly lost: (again: () => void) => ReactNode;
  /** Fetched right after the first view, before anybody asks for it. */
  readonly early: boolean;
}

const quiet: LazyFallback = { coming: null, lost: (again) => <Again again={again} />, early: false };

interface Source<Props> extends LazyFallback {
  readonly load: () => Promise<ComponentType<Props>>;
  Part?: ComponentType<Props>;
}

export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  instead: Partial<LazyFallback> = {},
): ComponentType<Props> {
  const source: Source<Props> = { load, ...quiet, ...instead };
  // One that does not come now is asked for again when it is to be shown.
  if (instead.early)
    void allSentences().then(
      async () => (source.Part = await load()),
      () => undefined,
    );
  return (props) => <Later source={source} props={props} />;
}

function Later<Props extends object>({
  source,
  props,
}: {
  readonly source: Source<Props>;
  readonly props: Props;
}) {
  const [state, setState] = useState<"coming" | "here" | "lost">(source.Part ? "here" : "coming");
  useEffect(() => {
    // An early part may arrive between the render and this effect, and still needs another render.
    if (state !== "coming") return;
    // Its sentences come after the first paint, and so does what says them.
    void allSentences()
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
  return state === "lost" ? source.lost(() => void beginAnew()) : source.coming;
}

const againMs = 3_000;

/** A screen in a corridor has no user to press a button. */
function Again({ again }: { readonly again: () => void }) {
  const ask = useEffectEvent(again);
  useEffect(() => {
    const timer = setInterval(() => ask(), againMs);
    return () => clearInterval(timer);
  }, []);
  return null;
}
