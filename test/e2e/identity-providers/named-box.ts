// A real box under the name localhost, with what tests of sign-in services ask of it.
import type { TestContext } from "node:test";
import { password } from "#test/daemon/http/api-fixture.ts";
import { type BoxProcessOptions, removeDirectory, startBoxProcess } from "../support/box-process.ts";
import { addAdministrator } from "../support/browser/console.ts";
import { FormBrowser } from "./form-browser.ts";

export const namedConfig = "version: 1\nnames: [localhost]\n";

export async function startNamedBox(
  t: TestContext,
  logins: readonly string[],
  options: BoxProcessOptions = {},
) {
  const box = await startBoxProcess({ config: namedConfig, ...options });
  t.after(async () => {
    await box.stop();
    await removeDirectory(box.data);
  });
  await addAdministrator(box);
  for (const login of logins) await box.client.call("POST /api/v1/users", { body: { login } });
  const origin = box.ready.http.replace("127.0.0.1", "localhost");
  return {
    box,
    origin,
    ownMetadata: async (): Promise<string> => (await fetch(`${origin}/sign-in/idp/metadata`)).text(),
    /** Runs `quoin sign-in set idp`. */
    set: (...args: string[]) => box.quoin("sign-in", "set", "idp", ...args),
    administrator: async (): Promise<FormBrowser> => {
      const browser = new FormBrowser(origin);
      await browser.call("POST", "session", { login: "odile", password });
      return browser;
    },
  };
}

/** Returns the advice of the browser's last trial, each as its code and value. */
export async function readAdvice(browser: FormBrowser): Promise<string[]> {
  const { advice = [] } = await browser.call("GET", "sign-in-services/idp/trial");
  return advice.map(({ code, value }: Record<string, string>) =>
    code?.startsWith("choose") ? `${code} ${value}` : code,
  );
}
