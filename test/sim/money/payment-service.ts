// Runs the production online payment service on a simulated box's disk, clock and link to the voters.
import type { BoxId } from "#domain/ids.ts";
import type { DurableFolder } from "#features/payments/folder.ts";
import { type CallVoter, OnlinePayments } from "#features/payments/online-payments.ts";
import type { Link } from "../boxes/cluster.ts";
import type { Step } from "../boxes/disk.ts";
import type { BoxLifetime } from "../clock.ts";
import type { SimProvider } from "./provider.ts";
import type { World } from "./world.ts";

/** The parts of a box that the payment service uses. */
interface PaymentHost {
  readonly id: BoxId;
  readonly link: Link;
  readonly life: BoxLifetime;
  request<T>(act: (run: { readonly payments: OnlinePayments }) => Promise<T>): Promise<T | undefined>;
}

export interface PaymentWorld extends World {
  readonly provider: SimProvider;
  readonly voters: readonly PaymentHost[];
}

type ServiceParts = Pick<
  ConstructorParameters<typeof OnlinePayments>[0],
  "accounting" | "books" | "openFolder" | "clock" | "log" | "cutOff"
>;

/** A simulated folder with atomic file writes. The box may crash before or after each write. */
export class PaymentDisk {
  readonly #folders = new Map<string, Map<string, string>>();

  folder(directory: string, step: Step): DurableFolder {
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

/** Forwards a payment request from a non-voting box to a voting one, if both are connected. */
const forwardToVoter =
  (site: PaymentWorld, observer: PaymentHost): CallVoter =>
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
    secrets: { encrypt: (text) => text, decrypt: (text) => text },
    http: site.provider.clientOf(parts.clock),
    random: { bytes: (length) => Uint8Array.from({ length }, () => site.chance.below(256)) },
  });
  payments.start(forwardToVoter(site, box));
  return payments;
}
