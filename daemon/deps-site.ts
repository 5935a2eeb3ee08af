// Interface of the API to the site: printers around the box, its network, its settings.
import type { Capabilities } from "./domain/printing.ts";
import type { Refusal } from "./domain/refusal.ts";
import type { NetworkFacts } from "./features/network/facts.ts";
import type { Network } from "./features/network/network.ts";
import type { NetworkTestResult } from "./features/network/tests.ts";

/** Settings of the site (`daemon/features/system/site.ts`). */
export interface LocaleService {
  /** Amounts are booked: under another currency they would be relabelled. */
  moneyMoved(): boolean;
  /** `restarts`: the box starts again with it, a moment after the answer. */
  change(
    place: { readonly language: string; readonly currency: string; readonly zone: string },
    by: string,
  ): Promise<Refusal | { readonly restarts: boolean }>;
}

/** Printers that are not set up yet (printing/discovery). */
export interface Discovery {
  /** Printers on a cable; sends nothing beyond this machine. */
  pluggedIn(): Promise<readonly AnsweringPrinterView[]>;
  /** Printers on a cable and those that announce themselves. */
  announced(): Promise<readonly AnsweringPrinterView[]>;
  /** Also printers that answer SNMP only. */
  around(): Promise<readonly AnsweringPrinterView[]>;
  /** Probes an address that a person typed; undefined: it is no address. */
  at(typed: string): Promise<
    | readonly {
        readonly uri: string;
        readonly printer?: Pick<Capabilities, "makeModel" | "color" | "duplex">;
        readonly trouble?: string;
      }[]
    | undefined
  >;
}

/** The network of the site (network/). */
export interface SiteNetwork extends Pick<Network, "mayChange" | "plan" | "pending" | "apply" | "confirm"> {
  facts(): Promise<NetworkFacts>;
  /** Proxy of the settings; absent: none. */
  proxy(): string | undefined;
  tryName(name: string, server: string | undefined): Promise<NetworkTestResult>;
  /** `others`: `host:port` of the boxes of its cluster. */
  tryBoxName(name: string, others: readonly string[]): Promise<NetworkTestResult>;
  trySyslog(address: string): Promise<NetworkTestResult>;
  tryTime(server: string): Promise<NetworkTestResult>;
  tryProxy(proxy: string): Promise<NetworkTestResult>;
}

export interface AnsweringPrinterView {
  readonly name: string;
  readonly uri: string;
  readonly model?: string;
  readonly place?: string;
  readonly color?: boolean;
  readonly duplex?: boolean;
}
