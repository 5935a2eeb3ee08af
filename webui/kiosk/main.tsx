// Entry point of the screen beside a printer.
import { show } from "../shared/root.tsx";
import "./tokens.css";
import { catalogues } from "./sentences.ts";
import { Kiosk } from "./kiosk.tsx";

void show(<Kiosk />, catalogues);
