// The addresses at which computers reach the queues, shared and personal.
import type { Actor } from "../../domain/ledger.ts";
import type { QueueName } from "../../domain/ids.ts";
import { printAddress } from "../../runtime/addresses.ts";
import type { PrintersContext } from "./service.ts";
import type { User } from "../../domain/user.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import { personalName } from "../../domain/printing.ts";

/** More devices than anybody prints from; each is a key to the account. */
const mostAddresses = 20;

/** Over TLS where the box has it: the token is all there is to it. */
export async function personalUri(
  deps: Pick<PrintersContext, "addresses">,
  queue: QueueName,
  token: string,
): Promise<string> {
  const { ipp, ipps } = deps.addresses();
  return printAddress(ipps ?? ipp, queue, token);
}

function filesAt(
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
  const usual = accounting.query({ name: "default-queue" })?.name;
  return accounting
    .query({ name: "queues" })
    .map(({ name }) => ({ name, uri: printAddress(ipps ?? ipp, name), default: name === usual }));
}

/** Gives one of a user's devices its own address of a queue. Only the hash of its token is stored. */
export async function addPersonalAddress(
  deps: PrintersContext,
  me: User,
  { queue, device }: { readonly queue: QueueName; readonly device: string },
  by: Actor,
) {
  const { accounting, secrets } = deps;
  if (accounting.query({ name: "queue-tokens", user: me.id }).length >= mostAddresses)
    return refuse("too-many-addresses", { most: mostAddresses });
  const token = secrets.newToken();
  const id = secrets.tokenHash(token);
  const made = await accounting.execute({
    name: "add-queue-token",
    by,
    user: me.id,
    hash: id,
    queue,
    device,
  });
  if (isRefusal(made)) return made;
  return {
    id,
    uri: await personalUri(deps, queue, token),
    name: personalName(queue, me.login),
    ...filesAt(queue, token),
  };
}
