// Starts the listeners for documents: IPP, open or encrypted. Knows every address of this box.
import { join } from "node:path";
import type { Config, Listen } from "../../../../config/index.ts";
import type { Accounting } from "../../../accounting.ts";
import type { Tls } from "../../../runtime/tls.ts";
import type { BoxId } from "../../../domain/ids.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { keepSubscriptions } from "../../../ipp/server/notify/subscription-file.ts";
import { openNotify } from "../../../ipp/server/notify/notify.ts";
import { createIppServer } from "../../../ipp/server/server.ts";
import { byPasswordAlone, type SignedInPeople, type SignIn } from "../../sign-in/index.ts";
import type { Secrets } from "../../../runtime/secrets.ts";
import type { Printing } from "../../../printing/start.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { Random } from "../../../runtime/random.ts";
import type { Shutdown } from "../../../runtime/shutdown.ts";
import { startLegacyListener } from "./lpd-listener.ts";
import { legacyJobs } from "./legacy-jobs.ts";
import { createPrintService, type PrintServiceParts } from "./print-service.ts";
import { type Addresses, portOf } from "../../../runtime/addresses.ts";

interface JobDoorsParts {
  readonly box: BoxId;
  readonly version: string;
  readonly config: Config;
  readonly accounting: Accounting;
  readonly secrets: Secrets;
  readonly signIn: SignIn;
  readonly present: SignedInPeople;
  readonly printing: Printing;
  readonly identify: PrintServiceParts["identify"];
  readonly data: string;
  readonly random: Random;
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

export interface IppListeners {
  /** `tls`: for the scheme that ends in s. */
  open(scheme: "ipp" | "ipps", listen: Listen, addresses: Addresses, tls?: Tls): Promise<void>;
  /** Starts the listeners for machines without IPP, where the settings want them. */
  openLegacy(): Promise<void>;
}

/** Opens the listeners for jobs. They share one service: a subscription made at one is served at the other. */
export async function jobListeners(parts: JobDoorsParts): Promise<IppListeners> {
  const { accounting, printing, secrets, signIn, clock, config, shutdown, box, version, identify } = parts;
  const log = parts.log.child("ipp");
  const service = createPrintService({
    ...printing,
    accounting,
    box,
    identify,
    clock,
    log,
    tokenHash: secrets.tokenHash,
    hashSecret: secrets.hashSecret,
    present: parts.present,
    signIn: async (login, password, place) => {
      const user = await signIn.byPassword(login, password, place);
      if (isRefusal(user)) return user;
      const isOn = accounting.query({ name: "second-factor", user: user.id }) !== undefined;
      return byPasswordAlone(user, { isOn, isAsked: config.people.secondFactor });
    },
  });
  const keeping = await keepSubscriptions(join(parts.data, "subscriptions.json"), log);
  const notify = openNotify(service, clock, keeping);
  shutdown.add("ipp news", () => {
    notify.close();
    return keeping.close();
  });
  return {
    async open(scheme, { host, port }, addresses, tls) {
      const other = scheme === "ipp" ? "ipps" : "ipp";
      const server = createIppServer({
        service,
        notify,
        clock,
        version,
        log: parts.log.child(scheme),
        identity: box,
        currency: config.currency,
        sibling: () => endpoint(other, addresses[other]),
        web: () => endpoint("https", addresses.https) ?? endpoint("http", addresses.http),
        ...(tls ? { tls } : {}),
      });
      const bound = await server.listen(host, port);
      shutdown.add(scheme, () => server.close());
      addresses[scheme] = `${scheme}://${host.includes(":") ? `[${host}]` : host}:${bound.port}/ipp/print`;
    },
    async openLegacy() {
      const machines = legacyJobs({
        ...config.spool,
        ...parts,
        service,
        directory: parts.data,
        log: parts.log.child("intake"),
      });
      for (const protocol of ["lpd", "raw"] as const) {
        const place = config.listen[protocol];
        if (!place) continue;
        const opened = await startLegacyListener(protocol, place, {
          machines,
          clock,
          log: parts.log.child(protocol),
        });
        shutdown.add(protocol, () => opened.close());
      }
    },
  };
}

/** Another listener of this box, once it has started. */
export const endpoint = <S extends string>(
  scheme: S,
  uri: string | undefined,
): { scheme: S; port: number } | undefined => (uri ? { scheme, port: portOf(uri) } : undefined);
