// Runs the LDAP listeners for the copiers' panels. A box loads this file only once one of its copiers needs it.
import type { StartupCore } from "#core.ts";
import type { Copier } from "#domain/printers/copier.ts";
import type { PanelTrial } from "#domain/printers/copier-panel.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Certificates } from "#features/network/index.ts";
import type { SignIn } from "#features/sign-in/index.ts";
import { KnownCopiers } from "./known-copiers.ts";
import { type LdapListener, startLdapListener } from "./ldap/listener.ts";
import { CopierClient } from "./panel-client.ts";
import { PanelSessions, type SessionParts } from "./panel-sessions.ts";
import { type PanelTrialRequest, runPanelTrial } from "./panel-trial.ts";

export interface PanelNeeds
  extends Pick<SessionParts, "copiers" | "terminalService" | "terminalSessions" | "releases"> {
  readonly signIn: SignIn;
  readonly certificates: Pick<Certificates, "tls">;
}

export type PanelParts = PanelNeeds &
  Pick<StartupCore, "accounting" | "box" | "config" | "secrets" | "clock" | "log" | "recordSecurityEvent">;

type Scheme = "ldaps" | "ldap";

export class PanelServer {
  readonly known: KnownCopiers;
  readonly #parts: PanelParts;
  readonly #sessions: PanelSessions;
  readonly #listeners = new Map<Scheme, LdapListener>();

  constructor(parts: PanelParts) {
    this.#parts = parts;
    this.known = new KnownCopiers(parts);
    this.#sessions = new PanelSessions(parts);
  }

  portOf(scheme: Scheme): number | undefined {
    return this.#listeners.get(scheme)?.port;
  }

  /** Answers these copiers from now on. Without any, the ports are closed. One call at a time. */
  async serve(copiers: readonly Copier[]): Promise<void> {
    this.known.set(copiers);
    this.#sessions.keepOnly(copiers);
    for (const scheme of ["ldaps", "ldap"] as const) {
      const listener = this.#listeners.get(scheme);
      if (copiers.length === 0) {
        this.#listeners.delete(scheme);
        await listener?.close();
      } else if (!listener) await this.#listen(scheme);
    }
  }

  runTrial(request: PanelTrialRequest): Promise<PanelTrial | Refusal> {
    return runPanelTrial(request, this.#sessions, this.#parts.clock);
  }

  /** A port that is taken stops nothing else: it is a finding, and is tried again. */
  async #listen(scheme: Scheme): Promise<void> {
    const { config, clock, log } = this.#parts;
    const place = config.listen[scheme];
    if (!place) return;
    try {
      const listener = await startLdapListener(place, {
        isEncrypted: scheme === "ldaps",
        admit: (address) => this.#admit(address),
        tls: this.#parts.certificates.tls,
        clock,
        log,
      });
      this.#listeners.set(scheme, listener);
    } catch (error) {
      log.warn("the port for copiers' panels did not open", { setting: `listen.${scheme}`, error });
    }
  }

  #admit(address: string): CopierClient | undefined {
    const { known } = this;
    if (known.at(address).length > 0)
      return new CopierClient(address, { ...this.#parts, known, sessions: this.#sessions });
    this.#parts.recordSecurityEvent({ kind: "sign-in-refused", way: "copier", address, reason: "no-copier" });
    return undefined;
  }
}
