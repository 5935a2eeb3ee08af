// An observer: attempts of a thief, and acts of a user who signs in there.
import assert from "node:assert/strict";
import { request } from "node:https";
import { readIdentity } from "../../daemon/boxes/identity-files.ts";
import type { CommandId } from "../../daemon/domain/ids.ts";
import { money } from "../../daemon/domain/money.ts";
import type { Command } from "../../daemon/state/commands.ts";
import { ask, type ApiAnswer } from "../daemon/http/asking.ts";
import type { BoxPlan } from "./boxes.ts";
import { params, password } from "./console.ts";

/** Sent to `address` with the key that stands on this box's disk, and no daemon between. */
export async function sayAs(
  { data, box }: BoxPlan,
  address: string,
  command: Command,
): Promise<{ outcome?: { refused?: string } }> {
  const { key, certificate, ca } = await readIdentity(data, box.ready.box);
  const body = JSON.stringify({ command });
  return new Promise((resolve, reject) => {
    const how = {
      method: "POST",
      key,
      cert: `${certificate}\n${ca}`,
      rejectUnauthorized: false,
      agent: false,
    } as const;
    const asking = request(`https://${address}/propose`, how, (answer) => {
      const chunks: Buffer[] = [];
      answer.on("data", (chunk: Buffer) => chunks.push(chunk));
      answer.on("end", () => resolve(JSON.parse(Buffer.concat(chunks).toString())));
    });
    asking.on("error", reject).end(body);
  });
}

export const forgedTopUp = (user: string): Command<"top-up"> => ({
  name: "top-up",
  by: { kind: "operator", name: params.login },
  id: "forged-top-up" as CommandId,
  user: user as never,
  amount: money(990_000),
  reason: "cash",
});

/** In a browser at this box: signs in, and answers how that browser asks from then on. */
export async function signedIn({
  box,
}: BoxPlan): Promise<(method: string, path: string, body: object) => Promise<ApiAnswer>> {
  const url = box.ready.http;
  const opened = await ask({ url }, "POST", "/api/v1/session", { body: { ...params, password } });
  assert.equal(opened.status, 200, opened.text);
  const cookie = String(opened.headers["set-cookie"]).split(";")[0] ?? "";
  let asked = 0;
  return (method, path, body) => {
    const headers = { cookie, "quoin-csrf": opened.json.csrf, "idempotency-key": `browser-${asked++}` };
    return ask({ url }, method, path, { body, headers });
  };
}
