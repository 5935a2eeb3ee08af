// Schedules ACME certificate orders, records their results and backs off after failures. One box orders for all.

import { isDeepStrictEqual } from "node:util";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { dayMs, minuteMs } from "#domain/time-units.ts";
import type { KeyType } from "#runtime/network/client-hello.ts";
import {
  AcmeFailure,
  type AcmeProblem,
  type AcmeProof,
  type AcmeSettings,
  type AcmeStep,
  generateAcmeAccountKey,
  orderCertificate,
} from "./acme.ts";
import { renewalTimeOf } from "./authority.ts";
import type { CertificateBundle } from "./bundle.ts";
import type { AcmeAccount, Choice } from "./certificate-files.ts";
import type { ChosenCertificate } from "./chosen-certificate.ts";
import type { AcmeState } from "./state.ts";
import { readCertificateFiles } from "./upload.ts";

export interface AcmeOrdersParts extends Pick<Core, "box" | "clock" | "log" | "http"> {
  readonly chosen: ChosenCertificate;
  /** An observer leaves the orders of the site to the voters. */
  readonly isObserver: boolean;
  /** Hands the answer to an ACME challenge to the other boxes. */
  readonly publishProof: (proof: AcmeProof) => Promise<void>;
  readonly stopsComputers: (bundles: readonly CertificateBundle[]) => Promise<boolean>;
}

/** The first retry delay. Let's Encrypt allows only five failures per name per hour. */
const initialRetryMs = 15 * 60_000;
const maxRetryMs = 24 * 60 * 60_000;
/** By a wrong clock a new certificate is due at once, which must not become a stream of orders. */
const minPauseMs = minuteMs;
/** After this time an order's challenge responses are forgotten, and another box may take its place. */
const maxOrderMs = 10 * minuteMs;
const maxProofs = 1_000;

const underWay = badInput("certificate", "cert-under-way");

/** Tracks ACME ordering: the current step, its challenge responses and the time of the next attempt. */
export class AcmeOrders {
  readonly #parts: AcmeOrdersParts;
  readonly #proofs = new Map<string, AcmeProof & { readonly until: number }>();
  #step: AcmeStep | undefined;

  constructor(parts: AcmeOrdersParts) {
    this.#parts = parts;
  }

  holdProof(proof: AcmeProof): void {
    if (this.proofs.length < maxProofs)
      this.#proofs.set(proof.token, { ...proof, until: this.#parts.clock.now() + maxOrderMs });
  }

  /** The answers to the ACME challenges of all boxes' recent orders. */
  get proofs(): AcmeProof[] {
    for (const [token, { until }] of this.#proofs)
      if (until < this.#parts.clock.now()) this.#proofs.delete(token);
    return [...this.#proofs.values()];
  }

  state(): AcmeState | undefined {
    const { current } = this.#parts.chosen;
    if (!current.acme) return undefined;
    const { settings, failures, problem } = current.acme;
    const { hmac, keyId, root, ...publicSettings } = settings;
    const step = this.#step ?? (this.#isAwaited(current.acme) ? "order" : undefined);
    return {
      ...publicSettings,
      // After a takeover no box has the HMAC key, so the form must ask for both again.
      ...defined({ keyId: hmac || this.#parts.isObserver ? keyId : undefined }),
      root: root !== undefined,
      failures,
      nextAt: this.#nextAt(current),
      ...defined({ step }),
      ...(problem && step === undefined ? { problem } : {}),
    };
  }

  /** Saves the settings, and starts an order in the background unless the certificate is there already. */
  async configure(typed: AcmeSettings, asker?: Actor): Promise<Refusal | undefined> {
    const { chosen, clock } = this.#parts;
    if (this.#step !== undefined) return underWay;
    const refusal = await chosen.choose((current) => {
      const { acme } = current;
      const isSame = acme?.settings.directory === typed.directory && acme.settings.keyId === typed.keyId;
      const before = isSame ? acme : undefined;
      // The form never shows stored secrets, so keep them when they are left out.
      const settings = { ...before?.settings, ...typed };
      // Servers limit the certificates for the same names, so the same form at each box orders only once.
      const isRepeated = isDeepStrictEqual({ ...before?.settings, hmac: "" }, { ...settings, hmac: "" });
      if (isRepeated && before?.failures === 0 && !chosen.isApart) return undefined;
      const keepsKey = before && (before.accountKey !== undefined || typed.hmac === undefined);
      const accountKey = keepsKey ? before.accountKey : generateAcmeAccountKey();
      return {
        ...current,
        acme: { settings, ...defined({ accountKey }), failures: 0, wantedAt: clock.now() },
      };
    }, asker);
    void this.orderIfDue();
    return refusal;
  }

  /** Orders now, for use after the cause of a failure has been fixed. */
  async orderAgain(asker?: Actor): Promise<Refusal | undefined> {
    const { chosen, clock } = this.#parts;
    if (!chosen.current.acme) return refuse("no-such-thing", { kind: "acme" });
    if (this.state()?.step !== undefined) return underWay;
    const refusal = await chosen.update((current) => {
      if (!current.acme) return undefined;
      const { triedAt: _triedAt, ...acme } = current.acme;
      return { ...current, acme: { ...acme, wantedAt: clock.now() } };
    }, asker);
    void this.orderIfDue();
    return refusal;
  }

  /** Of the boxes that find an order due, the first that records it in the site's choice places it. Never throws. */
  async orderIfDue(): Promise<void> {
    const { box, chosen, clock, log, isObserver } = this.#parts;
    const isDue = (choice: Choice): boolean =>
      !(isObserver && choice.isShared) && clock.now() >= this.#nextAt(choice);
    if (this.#step !== undefined || !isDue(chosen.current)) return;
    this.#step = "directory";
    const running = { box, since: clock.now() };
    const isMine = ({ acme }: Choice): boolean => isDeepStrictEqual(acme?.running, running);
    try {
      await chosen.update((current) =>
        current.acme && isDue(current)
          ? { ...current, acme: { accountKey: generateAcmeAccountKey(), ...current.acme, running } }
          : undefined,
      );
      const { acme } = chosen.current;
      if (!acme || !isMine(chosen.current)) return;
      const result = await this.#order(acme);
      // The result is dropped if the certificate settings were changed while the order was running.
      const refusal = await chosen.update((current) =>
        isMine(current) ? { ...current, ...result } : undefined,
      );
      if (refusal) log.warn("the result of an ACME order was not recorded", { reason: refusal.refused });
    } catch (error) {
      log.warn("an ACME order was not recorded", { error });
    } finally {
      this.#step = undefined;
    }
  }

  /** Says whether another box is ordering, or an operator's order is about to be placed. */
  #isAwaited({ running, wantedAt, triedAt }: AcmeAccount): boolean {
    const since = running?.since ?? (triedAt === undefined ? wantedAt : undefined);
    return since !== undefined && this.#parts.clock.now() < since + maxOrderMs;
  }

  #nextAt({ source, bundles: [ordered], acme }: Choice): number {
    if (!acme) return Number.POSITIVE_INFINITY;
    const { failures, triedAt = 0, wantedAt, running, postponedUntil = 0 } = acme;
    if (running) return running.since + (running.box === this.#parts.box ? minPauseMs : maxOrderMs);
    const pause = failures === 0 ? minPauseMs : Math.min(maxRetryMs, initialRetryMs * 2 ** (failures - 1));
    const isRenewal = source === "acme" && ordered && wantedAt === undefined;
    return Math.max(isRenewal ? Math.max(renewalTimeOf(ordered), postponedUntil) : 0, triedAt + pause);
  }

  /** Orders an ECDSA and an RSA certificate, and returns what that changes in the choice. */
  async #order({ running: _running, ...account }: AcmeAccount): Promise<Partial<Choice>> {
    const { chosen, clock, log, stopsComputers } = this.#parts;
    const { settings, accountKey, wantedAt } = account;
    try {
      const bundle = await this.#requestBundle(account, "ec");
      const { from, until } = bundle.facts;
      const acme = { settings, ...defined({ accountKey }), failures: 0, triedAt: clock.now() };
      // If the server has shortened its certificates, a later renewal still ends after the current one.
      const postponedUntil = (chosen.valid[0]?.facts.until ?? 0) - Math.round((until - from) / 2);
      if (wantedAt === undefined && postponedUntil > clock.now() + dayMs && (await stopsComputers([bundle])))
        return { acme: { ...acme, postponedUntil } };
      const rsa = await this.#requestBundle(account, "rsa").catch(
        (error: unknown) => void log.warn("clients that need RSA get the box's own certificate", { error }),
      );
      log.info("a certificate was ordered", { names: settings.names.length, until });
      return { source: "acme", bundles: rsa ? [bundle, rsa] : [bundle], acme };
    } catch (error) {
      const problem: AcmeProblem =
        error instanceof AcmeFailure ? error.problem : { kind: "certificate", detail: String(error) };
      log.warn("no certificate was ordered", { kind: problem.kind, error });
      return { acme: { ...account, failures: account.failures + 1, triedAt: clock.now(), problem } };
    }
  }

  /** Requests a certificate from the ACME server. Throws AcmeFailure if that fails. */
  async #requestBundle(
    { settings, accountKey = "" }: AcmeAccount,
    keyType: KeyType,
  ): Promise<CertificateBundle> {
    const { chain, key } = await orderCertificate(settings, {
      keyType,
      accountKey,
      prove: (proof) => {
        this.holdProof(proof);
        return this.#parts.publishProof(proof);
      },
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
      throw new AcmeFailure({ kind: "certificate", detail: String(bundle.with?.detail) }, bundle);
    return bundle;
  }
}
