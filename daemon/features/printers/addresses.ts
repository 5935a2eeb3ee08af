// The addresses at which computers reach the print queues: the shared ones, and each user's personal ones.

import { isOpenToOutside } from "#domain/access/outside-printing.ts";
import { networkAllows } from "#domain/access/place-networks.ts";
import { defined } from "#domain/defined.ts";
import type { QueueName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { patronOf } from "#domain/people/patron.ts";
import type { User } from "#domain/people/user.ts";
import { personalQueueName } from "#domain/printers/printing.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { trustsNamesFrom } from "#printing/jobs/job-sender.ts";
import { printAddress } from "#runtime/network/addresses.ts";
import type { MyAddressesView } from "./routes/my-addresses.ts";
import type { PrintersContext } from "./service.ts";

/**
 * The maximum number of personal queue addresses per user. It is higher than the number of devices that
 * anyone prints from. There is a limit because anyone who knows such an address can print on the user's
 * account.
 */
const maxAddresses = 20;

/** Returns the start of a user's personal addresses for a queue, if they print from any network. */
export function findPublicBase(
  { accounting }: Pick<PrintersContext, "accounting">,
  user: User,
  queue: QueueName,
): string | undefined {
  const published = accounting.query({ name: "outside-printing" });
  return published && isOpenToOutside(accounting.query({ name: "queue", queue }), user)
    ? `ipps://${published.host}:${published.port}/ipp/print`
    : undefined;
}

/**
 * Builds a user's personal queue address. Uses TLS if available, because the token in the address is the only
 * credential.
 */
export async function buildPersonalUri(
  context: Pick<PrintersContext, "accounting" | "addresses">,
  user: User,
  queue: QueueName,
  token: string,
): Promise<string> {
  const { ipp, ipps } = context.addresses();
  return printAddress(findPublicBase(context, user, queue) ?? ipps ?? ipp, queue, token);
}

function buildInstallerPaths(
  queue: string,
  token: string,
): { profile: string; scripts: { shell: string; powershell: string } } {
  const folder = `/add/${encodeURIComponent(queue)}/${token}`;
  return {
    profile: `${folder}/quoin.mobileconfig`,
    scripts: { shell: `${folder}/quoin.sh`, powershell: `${folder}/quoin.ps1` },
  };
}

/** Lists the address of each queue, using TLS if the box has it. */
export async function listQueueAddresses({
  accounting,
  addresses,
}: Pick<PrintersContext, "accounting" | "addresses">) {
  const { ipp, ipps } = addresses();
  const defaultName = accounting.query({ name: "default-queue" })?.name;
  return accounting
    .query({ name: "queues" })
    .map(({ name }) => ({ name, uri: printAddress(ipps ?? ipp, name), default: name === defaultName }));
}

/** Lists a user's personal addresses, and what decides how the device at `clientAddress` is best added. */
export async function describeMyAddresses(
  context: PrintersContext,
  me: User,
  clientAddress: string,
): Promise<MyAddressesView> {
  const { accounting, config } = context;
  const hasPassword =
    me.password !== undefined ||
    patronOf(me) !== undefined ||
    (me.sources ?? []).some(
      ({ name: source }) => accounting.query({ name: "source", source })?.kind === "directory",
    );
  const mayAskPassword = hasPassword && config.listen.announce && context.addresses().ipps !== undefined;
  const asksPassword = (name: QueueName): boolean => {
    const queue = accounting.query({ name: "queue", queue: name });
    return queue?.leastStrength === "proven" && !trustsNamesFrom(queue, clientAddress, accounting);
  };
  const queues = (await listQueueAddresses(context)).map((queue) => {
    const publicBase = findPublicBase(context, me, queue.name);
    return {
      ...queue,
      title: accounting.query({ name: "queue", queue: queue.name })?.title ?? queue.name,
      personalName: personalQueueName(queue.name, me.login),
      // A password would print only on the site.
      asksPassword: !publicBase && mayAskPassword && asksPassword(queue.name),
      ...(publicBase && { uri: printAddress(publicBase, queue.name), fromAnywhere: true as const }),
    };
  });
  return {
    addresses: accounting
      .query({ name: "queue-tokens", user: me.id })
      .map(({ id, queue, device, createdAt, firstUsedAt }) => ({
        id,
        queue,
        createdAt,
        ...defined({ device, firstUsedAt }),
      })),
    ...offerQueues(context, queues, clientAddress),
  };
}

/** Returns the queues that the device at `address` can add, and what speaks against adding any. */
function offerQueues(
  { accounting }: PrintersContext,
  all: MyAddressesView["queues"],
  address: string,
): Pick<MyAddressesView, "queues" | "network"> {
  const network = accounting.query({ name: "client-network", address });
  const isInside = networkAllows(network, "print");
  const queues = all.filter(({ fromAnywhere }) => isInside || fromAnywhere);
  if (!isInside && queues.length === 0) return { queues: all, network: "no-printing" };
  // A queue's trusted computers count as shared too, since a printer is added for all of a computer's users.
  const isTrusted = accounting
    .query({ name: "queues" })
    .some((queue) => trustsNamesFrom(queue, address, accounting));
  return network.shared || isTrusted ? { queues, network: "shared" } : { queues };
}

/**
 * Creates a personal queue address for one of a user's devices. The address contains a secret token, of which
 * only the hash is stored.
 */
export async function addPersonalAddress(
  context: PrintersContext,
  me: User,
  { queue, device }: { readonly queue: QueueName; readonly device: string },
  by: Actor,
) {
  const { accounting, secrets } = context;
  if (accounting.query({ name: "queue-tokens", user: me.id }).length >= maxAddresses)
    return refuse("too-many-addresses", { most: maxAddresses });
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
    uri: await buildPersonalUri(context, me, queue, token),
    name: personalQueueName(queue, me.login),
    ...buildInstallerPaths(queue, token),
  };
}
