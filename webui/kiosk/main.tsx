// Entry point of the kiosk, the touch screen beside a printer.
import { renderApp } from "#shared/layout/root.tsx";
import "./tokens.css";
import { Kiosk } from "./kiosk.tsx";
import { waitForFirstScreen } from "./live.ts";
import { bindingQuery } from "./start/pairing.ts";

void renderApp("kiosk", <Kiosk />, (client) => client.fetchQuery(bindingQuery).then(waitForFirstScreen));
