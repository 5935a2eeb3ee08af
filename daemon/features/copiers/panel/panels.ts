// Follows which copiers of this box have sign-in on their panel, and loads the LDAP server for the first of them.
import type { Copier } from "#domain/printers/copier.ts";
import { minuteMs } from "#domain/time-units.ts";
import type { PanelParts, PanelServer } from "./panel-server.ts";

export class Panels {
  readonly #parts: PanelParts;
  readonly #unfollow: () => void;
  #server: PanelServer | undefined;
  #queue: Promise<void> = Promise.resolve();
  #resolving: Promise<void> | undefined;
  #cancelRefresh: (() => void) | undefined;
  #isClosed = false;

  constructor(parts: PanelParts) {
    this.#parts = parts;
    this.#unfollow = parts.accounting.follow((fact) => {
      if (fact.kind === "config") void this.sync();
    });
  }

  /** Undefined until a copier has needed it. */
  get server(): PanelServer | undefined {
    return this.#server;
  }

  /** Why a copier of this box that asks by LDAP gets no answer. */
  get problem(): "no-port" | "port-closed" | undefined {
    const schemes = (["ldaps", "ldap"] as const).filter((scheme) => this.#parts.config.listen[scheme]);
    if (schemes.length === 0) return "no-port";
    return schemes.every((scheme) => this.#server?.portOf(scheme)) ? undefined : "port-closed";
  }

  /** Resolves when the listeners agree with the state. */
  sync(): Promise<void> {
    this.#queue = this.#queue
      .then(() => this.#serve())
      .catch((error: unknown) => this.#parts.log.error("copiers' panels are not served", { error }));
    return this.#queue;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#unfollow();
    await this.sync();
    this.#cancelRefresh?.();
  }

  #listCopiers(): readonly Copier[] {
    const { accounting, box } = this.#parts;
    if (this.#isClosed) return [];
    return accounting.query({ name: "copiers" }).filter((copier) => copier.panel && copier.box === box);
  }

  async #serve(): Promise<void> {
    const copiers = this.#listCopiers();
    if (copiers.length === 0) return this.#server?.serve([]);
    if (!this.#server) {
      const { PanelServer } = await import("./panel-server.ts");
      this.#server = new PanelServer(this.#parts);
    }
    await this.#server.serve(copiers);
    this.#resolveHosts("new");
    this.#cancelRefresh ??= this.#parts.clock.after(minuteMs, () => {
      this.#cancelRefresh = undefined;
      this.#resolveHosts("all");
      void this.sync();
    });
  }

  /** Nothing waits for this, so a slow name server delays neither the start nor a change of secret. */
  #resolveHosts(which: "all" | "new"): void {
    this.#resolving ??= this.#server?.known.resolve(which).finally(() => {
      this.#resolving = undefined;
    });
  }
}
