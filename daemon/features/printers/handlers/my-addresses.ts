// A user's own addresses of queues. `daemon/features/printers/installers.ts` serves the files that set one up.
import type { QueueName } from "../../../domain/ids.ts";
import { personalName } from "../../../domain/printing.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { printAddress } from "../../../runtime/addresses.ts";
import type { myAddressRoutes } from "../routes/my-addresses.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { PrintersContext } from "../service.ts";

/** More devices than anybody prints from; each is a key to the account. */
const mostAddresses = 20;

export const myAddressHandlers: Handlers<typeof myAddressRoutes, PrintersContext> = {
  "GET /api/v1/me/addresses": ({ accounting }, { me }) => ({
    addresses: accounting
      .ask({ name: "queue-tokens", user: me.id })
      .map(({ user: _user, ...address }) => address),
  }),

  "POST /api/v1/me/addresses": async (deps, { me, body: { queue, device }, by }) => {
    const { accounting, secrets } = deps;
    if (accounting.ask({ name: "queue-tokens", user: me.id }).length >= mostAddresses)
      return refuse("too-many-addresses", { most: mostAddresses });
    const token = secrets.newToken();
    const id = secrets.tokenHash(token);
    const made = await accounting.propose({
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
  },

  "DELETE /api/v1/me/addresses/{address}": ({ accounting }, { me, params, by }) =>
    accounting.propose({ name: "remove-queue-token", by, user: me.id, hash: params.address }),
};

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
