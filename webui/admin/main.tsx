// Entry point of the admin console. A new box shows the setup wizard first.

import "#shared/layout/root.tsx"; // First, because styles apply in the order of their imports.
import type { ReactNode } from "react";
import { Route, Switch, useRoute } from "wouter";
import { useAddressParam } from "#shared/address.ts";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { renderApp } from "#shared/layout/root.tsx";
import { ToastProvider } from "#shared/layout/toast.tsx";
import { SignedIn, sessionQuery } from "#shared/sign-in/session.tsx";
import { SetupGate, setupQuery } from "./first-run/set-up.tsx";
import { Console } from "./frame/console.tsx";
import { AddressConfirmation } from "./network/address-confirmation.tsx";
import { slotFillers } from "./pages.tsx";
import { SlotFillersContext } from "./parts/frame/slots.tsx";
import { ReviewProvider } from "./parts/review/review.tsx";
import "./frame/look.css";
import "#shared/layout/thumbs.css";

/** Loaded lazily, because the wizard runs only once per box. */
const SetupWizard = lazySection(() => import("./first-run/wizard.tsx").then((file) => file.SetupWizard), 640);

/** Requires sign-in. A join or a restore replaces all accounts, so the sign-in page then says which apply. */
function ConsoleSignIn({ children }: { readonly children: ReactNode }) {
  const { say } = useWords();
  const isRestored = useAddressParam("restored") !== null;
  const [isInWizard] = useRoute("/admin/first-run/*?");
  const afterJoin = useAddressParam("joined") === null ? undefined : say("boxes.join.done");
  return (
    <SignedIn expectsRestarts={isInWizard} why={isRestored ? say("restore.sign-in") : afterJoin}>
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
            <ReviewProvider>
              <SlotFillersContext value={slotFillers}>
                <Switch>
                  <Route path="/admin/first-run/*?">
                    <SetupWizard />
                  </Route>
                  <Route>
                    <Console />
                  </Route>
                </Switch>
              </SlotFillersContext>
            </ReviewProvider>
          </ToastProvider>
        </ConsoleSignIn>
      </SetupGate>
    </Route>
  </Switch>,
  (client) => Promise.all([client.prefetchQuery(setupQuery), client.prefetchQuery(sessionQuery)]),
);
