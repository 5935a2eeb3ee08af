// The addresses at which computers reach the queues, shared and personal.
import type { QueueName } from "../../domain/ids.ts";
import { printAddress } from "../../runtime/addresses.ts";
import type { PrintersContext } from "./service.ts";

/** More devices than anybody prints from; each is a key to the account. */
export const mostAddresses = 20;

/** Over TLS where the box has it: the token is all there is to it. */
export async function personalUri(
  deps: Pick<PrintersContext, "addresses">,
  queue: QueueName,
  token: string,
): Promise<string> {
  const { ipp, ipps } = deps.addresses();
  return printAddress(ipps ?? ipp, queue, token);
}

export function filesAt(
  queue: string,
  token: string,
): { profile: string; scripts: { shell: string; powershell: string } } {
  const folder = `/add/${encodeURIComponent(queue)}/${token}`;
  return {
    profile: `${folder}/quoin.mobileconfig`,
    scripts: { shell: `${folder}/quoin.sh`, powershell: `${folder}/quoin.ps1` },
  };
}

/** Over TLS where the box has it. */
export async function queueAddresses({
  accounting,
  addresses,
}: Pick<PrintersContext, "accounting" | "addresses">) {
  const { ipp, ipps } = addresses();
  const usual = accounting.ask({ name: "default-queue" })?.name;
  return accounting
    .ask({ name: "queues" })
    .map(({ name }) => ({ name, uri: printAddress(ipps ?? ipp, name), default: name === usual }));
}
