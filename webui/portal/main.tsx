// Entry point of the portal; three of its pages are for visitors who are not signed in.
import { show } from "../shared/root.tsx";
import { lazySection } from "../shared/lazy-section.tsx";
import { sessionAsked, SignedIn } from "../shared/session.tsx";
import "../shared/thumbs.css";
import { catalogues } from "./sentences.ts";
import { Portal } from "./portal.tsx";

const Visit = lazySection(() => import("./visit.tsx").then((file) => file.Visit), 640);
const VisitStart = lazySection(() => import("./visit-start.tsx").then((file) => file.VisitStart), 640);
const Trust = lazySection(() => import("./trust.tsx").then((file) => file.Trust), 640);
const AddPrinter = lazySection(() => import("./add-printer.tsx").then((file) => file.AddPrinter), 640);

const pages = {
  add: <AddPrinter />,
  trust: <Trust />,
  guest: (
    <SignedIn start={VisitStart}>
      <Visit />
    </SignedIn>
  ),
  my: (
    <SignedIn>
      <Portal />
    </SignedIn>
  ),
};

const [, at = ""] = location.pathname.split("/");
const page = at === "trust" || at === "guest" || at === "add" ? at : "my";
void show(pages[page], catalogues, page === "my" || page === "guest" ? [sessionAsked] : []);
