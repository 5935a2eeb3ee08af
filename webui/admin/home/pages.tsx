// The console's home page.
import type { ConsolePage } from "../parts/frame/console-page.ts";
import { HomePage } from "./home.tsx";

export const homePages: readonly ConsolePage[] = [
  {
    at: "/admin",
    title: "admin.page.home",
    permissions: ["console.open"],
    help: "console#home",
    Page: HomePage,
  },
];
