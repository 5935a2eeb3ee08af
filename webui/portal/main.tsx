// Entry point of the user portal. Four of its pages need no session: adding a printer, trusting the box's
// certificate, guest printing, and the link of a slip.

import { findCopierTicket } from "./copier-ticket.ts";
import { lazySection } from "../shared/lazy-section.tsx";
import { renderApp } from "../shared/root.tsx";
import { relayServiceProof } from "../shared/service-proof.ts";
import { SignedIn } from "../shared/session.tsx";
import "../shared/thumbs.css";
import { Portal } from "./portal.tsx";
import { prefetchPortal } from "./first-answers.ts";

const VisitPage = lazySection(() => import("./visit.tsx").then((file) => file.VisitPage), 640);
const VisitStartPage = lazySection(
  () => import("./visit-start.tsx").then((file) => file.VisitStartPage),
  640,
);
const VisitCopierPage = lazySection(
  () => import("./visit-copier.tsx").then((file) => file.VisitCopierPage),
  640,
);
const VisitReceiptPage = lazySection(
  () => import("./visit-receipt.tsx").then((file) => file.VisitReceiptPage),
  640,
);
const VisitLinkPage = lazySection(() => import("./visit-link.tsx").then((file) => file.VisitLinkPage), 640);
const TrustPage = lazySection(() => import("./trust.tsx").then((file) => file.TrustPage), 640);
const AddPrinterPage = lazySection(
  () => import("./add-printer.tsx").then((file) => file.AddPrinterPage),
  640,
);

const WelcomePage = lazySection(() => import("./welcome.tsx").then((file) => file.WelcomePage), 640);

function GuestPage() {
  const link = /^#visit=([\w-]+)/.exec(location.hash)?.[1];
  if (link) return <VisitLinkPage link={link} />;
  if (location.search === "?receipt") return <VisitReceiptPage />;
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
    <SignedIn>
      <Portal />
    </SignedIn>
  ),
};

relayServiceProof();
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
