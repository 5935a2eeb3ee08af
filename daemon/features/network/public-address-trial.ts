// Tests, from this box, whether the public address leads to the place's own pages.
import { parsePublicAddress } from "#domain/boxes/public-address.ts";
import { type NetworkTestResult, toFailedTest } from "#runtime/network/network-test.ts";
import { findPublicAddress } from "./box-origin.ts";
import type { NetworkContext } from "./service.ts";

export async function testPublicAddress(context: NetworkContext, typed: string): Promise<NetworkTestResult> {
  const name = findPublicAddress(context);
  if (name === undefined || parsePublicAddress(typed) !== name)
    return { ok: false, code: "address-unsaved", facts: { name: typed } };
  try {
    const { text } = await context.http.send(`${name}/api/v1/establishment`, { method: "GET" });
    if (text.includes('"code":"wrong-network"'))
      return { ok: false, code: "address-closed", facts: { name } };
    const ok = text.includes(`"publicAddress":${JSON.stringify(name)}`);
    return { ok, code: ok ? "address-answers" : "address-elsewhere", facts: { name } };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // A box never connects to a box's own port, so there it can only check where the name leads.
    if (code === "ERR_IP_BLOCKED" && isOwnListener(context, new URL(name)))
      return testNameOfBoxes(context, new URL(name).hostname);
    return toFailedTest(error, new URL(name).host);
  }
}

/** Tests whether a name leads to one of the boxes. */
export function testNameOfBoxes(
  { network, accounting }: Pick<NetworkContext, "network" | "accounting">,
  name: string,
): Promise<NetworkTestResult> {
  const boxes = accounting.query({ name: "boxes" });
  return network.tryBoxName(
    name,
    boxes.flatMap(({ addresses = [], removed }) => (removed ? [] : addresses)),
  );
}

function isOwnListener({ addresses }: NetworkContext, { protocol, port }: URL): boolean {
  const { http, https = "" } = addresses();
  return URL.parse(protocol === "https:" ? https : http)?.port === port;
}
