// Reads SAML providers' metadata again from its address, so that their keys change by themselves.
import type { Accounting } from "#accounting.ts";
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import type { ProviderName } from "#domain/ids.ts";
import type { Refusal } from "#domain/refusal.ts";
import { hourMs, minuteMs, secondMs } from "#domain/time-units.ts";
import { waitAtMost } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { type DownloadParts, downloadMetadata } from "./metadata-download.ts";

interface RefreshParts extends DownloadParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly log: Log;
}

const checkIntervalMs = 5 * minuteMs;
const retryMs = 15 * minuteMs;
/**
 * How often metadata is read. Signed metadata is usually a federation's long list. Anybody can send a message with
 * an unknown key, so `onDemandMs` limits how often that causes a reading.
 */
const paceOf = ({ metadataCertificate }: IdentityProvider) =>
  metadataCertificate === undefined
    ? { regularMs: hourMs, onDemandMs: 10 * secondMs }
    : { regularMs: 4 * hourMs, onDemandMs: 10 * minuteMs };
/** How long a browser waits for such a reading. An observer gives up on a voter after 15 seconds. */
const maxWaitMs = 10 * secondMs;

export class MetadataRefresh {
  readonly #parts: RefreshParts;
  readonly #running = new Map<ProviderName, Promise<IdentityProvider | Refusal>>();
  readonly #demandedAt = new Map<ProviderName, number>();
  readonly #stop = new AbortController();

  constructor(parts: RefreshParts) {
    this.#parts = parts;
  }

  /** Starts the regular readings, and returns a function that stops them. Only for boxes that may record them. */
  start(): () => Promise<void> {
    const task = runEvery(checkIntervalMs, "read SAML metadata", () => this.refreshDue(), this.#parts);
    return () => {
      this.#stop.abort();
      return task.stop();
    };
  }

  /** Reads what is due. The time of the last reading is replicated, so one box reads for all. */
  async refreshDue(): Promise<void> {
    const { accounting, clock } = this.#parts;
    for (const provider of accounting.query({ name: "providers" }))
      if (isDue(provider, clock.now()) && !this.#stop.signal.aborted) await this.refresh(provider);
  }

  /** Reads a provider's metadata now, or joins the reading that is under way. A failure keeps the known keys. */
  refresh(provider: IdentityProvider): Promise<IdentityProvider | Refusal> {
    const { name } = provider;
    const running = this.#running.get(name) ?? this.#read(provider).finally(() => this.#running.delete(name));
    this.#running.set(name, running);
    return running;
  }

  /** Reads the metadata because a message has an unknown key. Returns the provider if that gave other keys. */
  async findNewKeys(provider: IdentityProvider): Promise<IdentityProvider | undefined> {
    const { accounting, clock } = this.#parts;
    const { name, metadataAddress } = provider;
    if (metadataAddress === undefined) return undefined;
    const since = Math.abs(clock.now() - (this.#demandedAt.get(name) ?? 0));
    if (this.#running.has(name) || since >= paceOf(provider).onDemandMs) {
      this.#demandedAt.set(name, clock.now());
      await waitAtMost(
        clock,
        maxWaitMs,
        this.refresh(provider).catch(() => undefined),
      );
    }
    const now = accounting.query({ name: "provider", provider: name });
    const isRenewed = now?.metadataRead?.validUntil !== provider.metadataRead?.validUntil;
    return isRenewed || now?.certificate !== provider.certificate ? now : undefined;
  }

  async #read(provider: IdentityProvider): Promise<IdentityProvider | Refusal> {
    const { accounting, log } = this.#parts;
    const { name, metadataAddress = "", issuer, metadataCertificate: signers, version = 1 } = provider;
    const outcome = await downloadMetadata(
      this.#parts,
      metadataAddress,
      { issuer, signers },
      this.#stop.signal,
    );
    if (this.#stop.signal.aborted) return provider;
    if ("problem" in outcome)
      log.warn("a sign-in service's metadata was not read", { service: name, ...outcome });
    const by = { kind: "box", name: "sign-in" } as const;
    return accounting.execute({ name: "record-metadata", by, provider: name, version, outcome });
  }
}

function isDue(provider: IdentityProvider, now: number): boolean {
  if (provider.metadataAddress === undefined) return false;
  const { at = 0, validUntil = Number.POSITIVE_INFINITY, failed } = provider.metadataRead ?? {};
  if (failed) return Math.abs(now - failed.at) >= retryMs;
  return Math.abs(now - at) >= Math.min(paceOf(provider).regularMs, (validUntil - at) / 2);
}
