// Console pages for sign-in services.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

const SignInServicesPage = lazySection(() =>
  import("./sign-in-services.tsx").then((file) => file.SignInServicesPage),
);

export const signInPages: readonly ConsolePage[] = [
  {
    at: "/admin/sign-in",
    title: "admin.page.sign-in",
    label: "menu.sign-in",
    permissions: ["settings.change"],
    help: "sign-in",
    fixes: [],
    Page: SignInServicesPage,
  },
];
