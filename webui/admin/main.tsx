// Entry point of the admin console. A new box shows the setup wizard first.

import type { ReactNode } from "react";
import { Route, Switch, useRoute, useSearchParams } from "wouter";
import { lazySection } from "../shared/lazy-section.tsx";
import { renderApp } from "../shared/root.tsx";
import { SignedIn, sessionQuery } from "../shared/session.tsx";
import { ToastProvider } from "../shared/toast.tsx";
import { useWords } from "../shared/words.tsx";
import { Console } from "./frame/console.tsx";
import { AddressConfirmation } from "./network/address-confirmation.tsx";
import { SetupGate, setupQuery } from "./first-run/set-up.tsx";
import "./frame/look.css";
import "../shared/thumbs.css";

/** Loaded lazily, because the wizard runs only once per box. */
const SetupWizard = lazySection(() => import("./first-run/wizard.tsx").then((file) => file.SetupWizard), 640);

/** Requires sign-in. A join or a restore replaces all accounts, so the sign-in page then says which apply. */
function ConsoleSignIn({ children }: { readonly children: ReactNode }) {
  const { say } = useWords();
  const [search] = useSearchParams();
  const [isInWizard] = useRoute("/admin/first-run/*?");
  const afterJoin = search.has("joined") ? say("boxes.join.done") : undefined;
  return (
    <SignedIn expectsRestarts={isInWizard} why={search.has("restored") ? say("restore.sign-in") : afterJoin}>
      {children}
    </SignedIn>
  );
}

void renderApp(
  "admin",
  <Switch>
    <Route path="/admin/here">
      <AddressConfirmation />
    </Route>
    <Route>
      <SetupGate>
        <ConsoleSignIn>
          <ToastProvider>
            <Switch>
              <Route path="/admin/first-run/*?">
                <SetupWizard />
              </Route>
              <Route>
                <Console />
              </Route>
            </Switch>
          </ToastProvider>
        </ConsoleSignIn>
      </SetupGate>
    </Route>
  </Switch>,
  (client) => Promise.all([client.prefetchQuery(setupQuery), client.prefetchQuery(sessionQuery)]),
);
