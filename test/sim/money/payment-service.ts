// The production service of web payments at a simulated box: on its disk, its clock, and its line to the voters.
import type { BoxId } from "../../../daemon/domain/ids.ts";
import type { Folder } from "../../../daemon/features/payments/folder.ts";
import { type ActThere, OnlinePayments } from "../../../daemon/features/payments/online-payments.ts";
import type { Link } from "../boxes/cluster.ts";
import type { Step } from "../boxes/disk.ts";
import type { Life } from "../clock.ts";
import type { SimProvider } from "./provider.ts";
import type { World } from "./world.ts";

/** A box, as far as payments pass through it. */
interface PaymentHost {
  readonly id: BoxId;
  readonly link: Link;
  readonly life: Life;
  request<T>(act: (run: { readonly payments: OnlinePayments }) => Promise<T>): Promise<T | undefined>;
}

export interface PaymentWorld extends World {
  readonly provider: SimProvider;
  readonly voters: readonly PaymentHost[];
}

type ServiceParts = Pick<
  ConstructorParameters<typeof OnlinePayments>[0],
  "accounting" | "books" | "openFolder" | "clock" | "log"
>;

/** Files are written whole or not at all, and a box may crash before or after each write. */
export class PaymentDisk {
  readonly #folders = new Map<string, Map<string, string>>();

  folder(directory: string, step: Step): Folder {
    const files = this.#folders.get(directory) ?? new Map<string, string>();
    this.#folders.set(directory, files);
    const write = async (change: () => unknown): Promise<void> => {
      await step();
      change();
      await step();
    };
    return {
      names: async () => [...files.keys()].toSorted(),
      read: (name) =>
        files.has(name)
          ? Promise.resolve(files.get(name) ?? "")
          : Promise.reject(new Error(`no file ${name}`)),
      replace: (name, text) => write(() => files.set(name, text)),
      append: (name, text) => write(() => files.set(name, (files.get(name) ?? "") + text)),
      remove: (name) => write(() => files.delete(name)),
    };
  }
}

/** An observer lets a voter act, while both have their line. */
const throughVoter =
  (site: PaymentWorld, observer: PaymentHost): ActThere =>
  async (act, request) => {
    const voter = site.chance.pick(site.voters);
    if (!observer.link.up || !voter.link.up) return undefined;
    const { life } = observer;
    const answer = await voter.request(({ payments }) => payments.actHere(act, structuredClone(request)));
    if (!life.alive) return new Promise(() => {});
    return observer.link.up ? answer : undefined;
  };

export function startPayments(site: PaymentWorld, box: PaymentHost, parts: ServiceParts): OnlinePayments {
  const payments = new OnlinePayments({
    ...parts,
    box: box.id,
    data: "data",
    config: { currency: "EUR" },
    secrets: { seal: (text) => text, unseal: (text) => text },
    http: site.provider.clientOf(parts.clock),
    random: { bytes: (length) => Uint8Array.from({ length }, () => site.chance.below(256)) },
  });
  payments.start(throughVoter(site, box));
  return payments;
}
