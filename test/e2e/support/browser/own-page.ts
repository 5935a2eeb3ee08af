// Sets a user's password, signs in, and sends the requests of that user's portal page.
import type { TestBox } from "../box-process.ts";

interface Use {
  readonly services: Readonly<
    Record<"copy" | "print" | "scan" | "fax", { readonly impressions: number; readonly percent: number }>
  >;
}

export interface OwnPage {
  get(path: string): Promise<Response>;
  /** Returns the user's usage by service: copies, prints, scans and faxes. */
  use(): Promise<Use["services"]>;
}

export async function signInToOwnPage(box: TestBox, login: string): Promise<OwnPage> {
  const password = "a long enough secret";
  await box.client.call("PUT /api/v1/users/{login}/password", { params: { login }, body: { password } });
  const session = await fetch(new URL("/api/v1/session", box.ready.http), {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ login, password }),
  });
  const cookie = session.headers
    .getSetCookie()
    .map((each) => each.split(";")[0])
    .join("; ");
  const get = (path: string): Promise<Response> =>
    fetch(new URL(path, box.ready.http), { headers: { cookie } });
  return { get, use: async () => ((await (await get("/api/v1/me/use")).json()) as Use).services };
}
