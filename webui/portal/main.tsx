// Entry point of the user portal. Four of its pages need no session: adding a printer, trusting the box's
// certificate, guest printing, and the link of a slip.

import "#shared/layout/root.tsx"; // First, because styles apply in the order of their imports.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { renderApp } from "#shared/layout/root.tsx";
import { smallWindowPath } from "#shared/live.ts";
import { relayServiceProof } from "#shared/sign-in/service-proof.ts";
import { SignedIn } from "#shared/sign-in/session.tsx";
import { findCopierTicket } from "./account/copier-ticket.ts";
import "#shared/layout/thumbs.css";
import { findPaymentReturn, routePaymentReturn } from "./credit/payment-return.ts";
import { prefetchPortal } from "./first-answers.ts";
import { Portal } from "./portal.tsx";
import { InstalledWindowSize } from "./small-window/installed-window-size.ts";

const VisitPage = lazySection(() => import("./visit/visit.tsx").then((file) => file.VisitPage), 640);
const VisitStartPage = lazySection(
  () => import("./visit/visit-start.tsx").then((file) => file.VisitStartPage),
  640,
);
const VisitCopierPage = lazySection(
  () => import("./visit/visit-copier.tsx").then((file) => file.VisitCopierPage),
  640,
);
const VisitReceiptPage = lazySection(
  () => import("./visit/visit-receipt.tsx").then((file) => file.VisitReceiptPage),
  640,
);
const VisitLinkPage = lazySection(
  () => import("./visit/visit-link.tsx").then((file) => file.VisitLinkPage),
  640,
);
const TrustPage = lazySection(() => import("./devices/trust.tsx").then((file) => file.TrustPage), 640);
const AddPrinterPage = lazySection(
  () => import("./devices/add-printer.tsx").then((file) => file.AddPrinterPage),
  640,
);

const WelcomePage = lazySection(() => import("./welcome.tsx").then((file) => file.WelcomePage), 640);
const IdleWindow = lazySection(
  () => import("./small-window/idle-window.tsx").then((file) => file.IdleWindow),
  260,
);

const SignedOutPayer = lazySection(
  () => import("./credit/payment-return-notice.tsx").then((file) => file.SignedOutPayer),
  640,
);

function findSignedOutFrame() {
  if (location.pathname === smallWindowPath) return IdleWindow;
  return location.pathname === "/my/account" && findPaymentReturn() ? SignedOutPayer : undefined;
}

function GuestPage() {
  const link = /^#visit=([\w-]+)/.exec(location.hash)?.[1];
  if (link) return <VisitLinkPage link={link} />;
  if (location.search.startsWith("?receipt")) return <VisitReceiptPage />;
  if (findCopierTicket() !== undefined) return <VisitCopierPage />;
  return (
    <SignedIn start={VisitStartPage}>
      <VisitPage />
    </SignedIn>
  );
}

const pages = {
  add: <AddPrinterPage />,
  trust: <TrustPage />,
  welcome: <WelcomePage />,
  guest: <GuestPage />,
  my: (
    <>
      <InstalledWindowSize />
      <SignedIn signedOut={findSignedOutFrame()}>
        <Portal />
      </SignedIn>
    </>
  ),
};

relayServiceProof();
routePaymentReturn();
const [, firstSegment = ""] = location.pathname.split("/");
const page =
  firstSegment === "trust" || firstSegment === "guest" || firstSegment === "add"
    ? firstSegment
    : location.pathname === "/my/welcome"
      ? "welcome"
      : "my";
const hasSession = page === "my" || page === "guest";
void renderApp("portal", pages[page], async (client) => hasSession && prefetchPortal(client), {
  isLazy: !hasSession,
});
