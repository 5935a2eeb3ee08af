// Entry point of the console: the page for administrators; on a new box the first run comes before it.
import { show } from "../shared/root.tsx";
import type { ReactNode } from "react";
import { Route, Switch, useSearchParams } from "wouter";
import { lazySection } from "../shared/lazy-section.tsx";
import { useWords } from "../shared/words.tsx";
import { sessionAsked, SignedIn } from "../shared/session.tsx";
import { Undoing } from "../shared/undo.tsx";
import { catalogues } from "./sentences.ts";
import { Console } from "./frame/console.tsx";
import { Here } from "./network/address-confirmation.tsx";
import { SetUp, setupAsked } from "./system/first-run/set-up.tsx";
import "../shared/thumbs.css";

/** Walked once in a box's life. */
const Wizard = lazySection(() => import("./system/first-run/wizard.tsx").then((file) => file.Wizard), 640);

/** A box that has just joined a cluster has lost its former sessions. */
function Entered({ children }: { readonly children: ReactNode }) {
  const { say } = useWords();
  const [search] = useSearchParams();
  return <SignedIn why={search.has("joined") ? say("boxes.join.done") : undefined}>{children}</SignedIn>;
}

void show(
  <Switch>
    <Route path="/admin/here">
      <Here />
    </Route>
    <Route>
      <SetUp>
        <Entered>
          <Undoing>
            <Switch>
              <Route path="/admin/first-run/*?">
                <Wizard />
              </Route>
              <Route>
                <Console />
              </Route>
            </Switch>
          </Undoing>
        </Entered>
      </SetUp>
    </Route>
  </Switch>,
  catalogues,
  [setupAsked, sessionAsked],
);
