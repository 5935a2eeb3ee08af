// Opens each web app of a healthy box: the console, the portal on a phone, and the screen beside a printer.
import { join } from "node:path";
import type { TestContext } from "node:test";
import { type Boxes, until } from "../boxes.ts";
import { openBrowser, openWindow, type Window } from "./browser.ts";
import { params, submitSignIn } from "./console.ts";

/** Opens the pages at the second box. The commands that set up its terminal are sent to the first box. */
export async function openWebApps(
  t: TestContext,
  boxes: Boxes,
): Promise<readonly (readonly [string, Window])[]> {
  const { http } = boxes.at(1).ready;
  await boxes
    .at(0)
    .quoin("printer", "add", "hall", "--uri", `folder:${join(boxes.all[0]?.data ?? "", "printed")}`);
  const { address } = await until(
    () =>
      boxes.at(0).client.call("POST /api/v1/terminals/{terminal}/screens", { params: { terminal: "hall" } }),
    "the terminal has its printer",
  );
  const { pathname, search, hash } = new URL(address);
  const browser = await openBrowser(t);
  const kiosk = await openWindow(t, browser, { size: "kiosk" });
  await kiosk.page.goto(`${http}${pathname}${search}${hash}`);
  await kiosk.page.getByRole("heading", { level: 1 }).waitFor();
  const signedIn = async (size: "phone" | "desk", path: string): Promise<Window> => {
    const window = await openWindow(t, browser, { size });
    await window.page.goto(`${http}${path}`);
    await submitSignIn(window.page, params.login);
    await window.page.getByRole("navigation").first().waitFor();
    return window;
  };
  return [
    ["kiosk", kiosk],
    ["portal", await signedIn("phone", "/")],
    ["console", await signedIn("desk", "/admin")],
  ];
}
