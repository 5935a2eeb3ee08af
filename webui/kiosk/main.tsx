// Entry point of the kiosk, the touch screen beside a printer.
import { renderApp } from "../shared/root.tsx";
import "./tokens.css";
import { Kiosk } from "./kiosk.tsx";

void renderApp("kiosk", <Kiosk />);
