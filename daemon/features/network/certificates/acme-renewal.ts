// Schedules ACME certificate orders, records their results and backs off after failures.
import type { Core } from "../../../core.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { AcmeFailure, type AcmeProblem, type AcmeStep, orderCertificate } from "./acme.ts";
import { renewalTimeOf } from "./authority.ts";
import type { CertificateBundle } from "./bundle.ts";
import type { AcmeAccount } from "./certificate-files.ts";
import type { AcmeState } from "./state.ts";
import { readCertificateFiles } from "./upload.ts";

export interface AcmeOrdersParts extends Pick<Core, "clock" | "log" | "http"> {
  /** The configured ACME account, or undefined if ACME is not in use. */
  readonly account: () => AcmeAccount | undefined;
  /** Returns the certificate most recently obtained through ACME, if any. */
  readonly ordered: () => CertificateBundle | undefined;
  readonly failed: (account: AcmeAccount) => Promise<void>;
  readonly arrived: (bundle: CertificateBundle, account: AcmeAccount) => Promise<void>;
}

/** The first retry delay. Let's Encrypt allows only five failures per name per hour. */
const initialRetryMs = 15 * 60_000;
const maxRetryMs = 24 * 60 * 60_000;

/** Tracks ACME ordering: the current step, its challenge responses and the time of the next attempt. */
export class AcmeOrders {
  readonly #parts: AcmeOrdersParts;
  readonly #proofs = new Map<string, string>();
  #step: AcmeStep | undefined;

  constructor(parts: AcmeOrdersParts) {
    this.#parts = parts;
  }

  get isUnderWay(): boolean {
    return this.#step !== undefined;
  }

  /** Returns the response to the ACME challenge with this token. */
  proof(token: string): string | undefined {
    return this.#proofs.get(token);
  }

  state(): AcmeState | undefined {
    const account = this.#parts.account();
    if (!account) return undefined;
    const { settings, failures, problem } = account;
    const { hmac: _secret, root, ...publicSettings } = settings;
    return {
      ...publicSettings,
      root: root !== undefined,
      failures,
      nextAt: this.#nextAt(account),
      ...defined({ step: this.#step }),
      ...(problem && this.#step === undefined ? { problem } : {}),
    };
  }

  async orderIfDue(): Promise<void> {
    const account = this.#parts.account();
    if (account && this.#parts.clock.now() >= this.#nextAt(account)) await this.order();
  }

  #nextAt({ failures, triedAt = 0 }: AcmeAccount): number {
    const pause = failures === 0 ? 0 : Math.min(maxRetryMs, initialRetryMs * 2 ** (failures - 1));
    const ordered = this.#parts.ordered();
    return Math.max(ordered ? renewalTimeOf(ordered) : 0, triedAt + pause);
  }

  /**
   * Orders a certificate from the ACME server, unless an order is already running. Reports the result through
   * the callback `arrived` or `failed`.
   */
  async order(): Promise<void> {
    const { clock, log, account, failed, arrived } = this.#parts;
    const chosen = account();
    if (!chosen || this.isUnderWay) return;
    this.#step = "directory";
    try {
      const bundle = await this.#requestBundle(chosen);
      // Stop if the certificate settings were changed while the order was running.
      if (account() !== chosen) return;
      const { settings, accountKey } = chosen;
      await arrived(bundle, { settings, accountKey, failures: 0, triedAt: clock.now() });
      log.info("a certificate was ordered", { names: settings.names.length, until: bundle.facts.until });
    } catch (error) {
      const problem: AcmeProblem =
        error instanceof AcmeFailure ? error.problem : { kind: "certificate", detail: String(error) };
      log.warn("no certificate was ordered", { kind: problem.kind, error });
      if (account() === chosen)
        await failed({ ...chosen, failures: chosen.failures + 1, triedAt: clock.now(), problem });
    } finally {
      this.#step = undefined;
    }
  }

  /** Requests a certificate from the ACME server. Throws AcmeFailure if that fails. */
  async #requestBundle({ settings, accountKey }: AcmeAccount): Promise<CertificateBundle> {
    const { chain, key } = await orderCertificate(settings, {
      accountKey,
      prove: (token, answer) =>
        void (answer === undefined ? this.#proofs.delete(token) : this.#proofs.set(token, answer)),
      http: this.#parts.http,
      reached: (step) => (this.#step = step),
    });
    const files = [chain, key].map((text) => Buffer.from(text));
    const bundle = await readCertificateFiles(files, {
      passphrase: "",
      names: settings.names,
      now: this.#parts.clock.now(),
    });
    if (isRefusal(bundle))
      throw new AcmeFailure({ kind: "certificate", detail: String(bundle.with?.["detail"]) }, bundle);
    return bundle;
  }
}
