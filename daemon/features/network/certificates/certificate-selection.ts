// Chooses the TLS certificate for each client. An uploaded or ACME certificate is used for the host names
// that it covers. For all other names, the certificate from the box's own authority is used. Either can be
// replaced without restarting the listeners.
import { X509Certificate } from "node:crypto";
import { createSecureContext, type SecureContext, type Server } from "node:tls";
import { defined } from "../../../domain/defined.ts";
import type { BoxId } from "../../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { HttpClient } from "../../../runtime/outgoing/http-client.ts";
import { runEvery, type ScheduledTask } from "../../../runtime/periodic-tasks.ts";
import type { Random } from "../../../runtime/random.ts";
import type { Tls } from "../../../runtime/tls.ts";
import { type AcmeSettings, generateAcmeAccountKey } from "./acme.ts";
import { AcmeOrders } from "./acme-renewal.ts";
import { buildAuthorityProfile } from "./apple-profile.ts";
import { isRenewalDue, issueCertificate, loadOrCreateAuthority } from "./authority.ts";
import type { CertificateBundle } from "./bundle.ts";
import { type CertificateChoice, CertificateFiles } from "./certificate-files.ts";
import { coversHost, localNameOfBox, namesOfBox } from "./host-names.ts";
import type { CertificateState } from "./state.ts";
import { readCertificateFiles } from "./upload.ts";

export interface CertificatesParts {
  readonly data: string;
  readonly box: BoxId;
  /** Name of the box. */
  readonly boxName: string;
  /** Says whether any listener speaks TLS. */
  readonly tls: boolean;
  /** Whether the box advertises its ".local" name on the local network. */
  readonly announced: boolean;
  /** The host names that an administrator configured for all boxes. The first is shown to users. */
  readonly names: () => readonly string[];
  readonly http: HttpClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/**
 * Certificates are checked this often, because IP addresses change, the clock may be set and certificates
 * expire.
 */
const checkIntervalMs = 60_000;

/** Holds the active certificates and passes each new one to the TLS listeners. */
export class Certificates {
  readonly #parts: CertificatesParts;
  readonly #files: CertificateFiles;
  readonly #listeners = new Set<Pick<Server, "setSecureContext">>();
  readonly #orders: AcmeOrders;
  #authority: CertificateBundle | undefined;
  #own: CertificateBundle | undefined;
  #external: CertificateBundle | undefined;
  #externalContext: SecureContext | undefined;
  #chosen: CertificateChoice = { source: "own" };
  #lost = false;
  #local: string;
  #checkTask: ScheduledTask | undefined;

  private constructor(parts: CertificatesParts) {
    this.#parts = parts;
    this.#files = new CertificateFiles(parts.data);
    this.#local = localNameOfBox(parts.box);
    this.#orders = new AcmeOrders({
      clock: parts.clock,
      log: parts.log,
      account: () => this.#chosen.acme,
      ordered: () => (this.#chosen.source === "acme" ? this.#external : undefined),
      http: parts.http,
      failed: (acme) => this.#choose({ ...this.#chosen, acme }),
      arrived: (bundle, acme) => this.#install("acme", bundle, { source: "acme", acme }),
    });
  }

  /**
   * Loads the box's certificates. Throws a data-damaged Fault if the box's own certificate authority cannot
   * be read.
   */
  static async open(parts: CertificatesParts): Promise<Certificates> {
    const certificates = new Certificates(parts);
    if (parts.tls) await certificates.#load();
    return certificates;
  }

  async #load(): Promise<void> {
    const { clock, log } = this.#parts;
    this.#authority = await loadOrCreateAuthority(this.#files, this.#parts);
    // a damaged certificate is simply reissued
    this.#own = await this.#files.bundle("own").catch(() => undefined);
    this.#chosen = await this.#files.chosen();
    await this.#renewOwn();
    if (this.#chosen.source !== "own") {
      const external = await this.#files
        .bundle(this.#chosen.source)
        .catch((error: unknown) => void log.error("a certificate is lost", { error }));
      this.#lost = external === undefined;
      this.#activate(external);
    }
    this.#checkTask = runEvery(checkIntervalMs, "look after the certificates", () => this.#renewIfDue(), {
      clock,
      log,
    });
  }

  /** The TLS options for listeners, or undefined if no listener uses TLS. */
  get tls(): Tls | undefined {
    if (!this.#own) return undefined;
    const { key, chain: cert } = this.#own;
    return {
      key,
      cert,
      SNICallback: (name, done) =>
        done(
          null,
          this.#external && coversHost(this.#external.facts.names, name) ? this.#externalContext : undefined,
        ),
      follow: (server) => void this.#listeners.add(server),
    };
  }

  state(): CertificateState {
    const acme = this.#orders.state();
    const inForce = (this.#external ?? this.#own)?.facts;
    return {
      source: this.#external ? this.#chosen.source : "own",
      ...(inForce ? { inForce } : {}),
      ...(this.#authority ? { authority: this.#authority.facts } : {}),
      ...(acme ? { acme } : {}),
      names: this.#parts.names(),
      ...(this.#parts.announced ? { local: `${this.#local}.local` } : {}),
      lost: this.#lost,
    };
  }

  /** The certificate of the box's authority, in the formats that users install. */
  authority(): { readonly pem: string; readonly der: Buffer; readonly profile: string } | undefined {
    if (!this.#authority) return undefined;
    const { chain: pem, facts } = this.#authority;
    const der = new X509Certificate(pem).raw;
    return {
      pem,
      der,
      profile: buildAuthorityProfile({ name: facts.subject, der, fingerprint: facts.fingerprint }),
    };
  }

  /** Says whether `host` (without a port) is one of this box's names. */
  isOwnName(host: string): boolean {
    const ordered = this.#chosen.acme?.settings.names ?? [];
    const names = [
      ...this.#parts.names(),
      `${this.#local}.local`,
      ...ordered,
      ...(this.#external?.facts.names ?? []),
    ];
    return coversHost(names, host);
  }

  /** Says whether `host` is covered by a certificate from an external authority. */
  hasExternalCertificate(host: string): boolean {
    return (
      this.#external !== undefined &&
      this.#external.facts.end !== "self" &&
      coversHost(this.#external.facts.names, host)
    );
  }

  /**
   * The host name that users should type, or undefined if neither the settings nor a certificate provide one.
   */
  get publicName(): string | undefined {
    const [configured] = this.#parts.names();
    if (configured !== undefined) return configured;
    if (!this.#external || this.#external.facts.end === "self") return undefined;
    return this.#external.facts.names.find((name) => name.includes(".") && !/\*|:|^[\d.]+$/.test(name));
  }

  /** Called when the box had to take a different ".local" name because its first choice was in use. */
  renamed(local: string): void {
    this.#local = local;
    void this.checkNow();
  }

  /** Checks the certificates now instead of waiting for the timer. */
  async checkNow(): Promise<void> {
    // check a second time: the first call may only have waited for a check that started before the change
    await this.#checkTask?.runNow();
    await this.#checkTask?.runNow();
  }

  /** Activates a certificate uploaded by an administrator. If it is refused, the old one stays active. */
  async upload(files: readonly Uint8Array[], passphrase: string): Promise<Refusal | undefined> {
    if (!this.#own) return noTls;
    const external = await readCertificateFiles(files, {
      passphrase,
      names: this.#parts.names(),
      now: this.#parts.clock.now(),
    });
    if (isRefusal(external)) return external;
    await this.#install("uploaded", external, { source: "uploaded" });
    return undefined;
  }

  /** Switches back to the box's own certificate and deletes the uploaded or ACME one. */
  async backToOwn(): Promise<Refusal | undefined> {
    if (!this.#own) return noTls;
    await this.#choose({ source: "own" });
    this.#activate(undefined);
    await Promise.all([this.#files.deleteBundle("uploaded"), this.#files.deleteBundle("acme")]);
    return undefined;
  }

  /** Saves the ACME settings and starts an order in the background. */
  async order(settings: AcmeSettings): Promise<Refusal | undefined> {
    if (!this.#own) return noTls;
    if (this.#orders.isUnderWay) return underWay;
    const before = this.#chosen.acme;
    const isSame =
      before?.settings.directory === settings.directory && before.settings.keyId === settings.keyId;
    // The form never shows stored secrets, so keep them when they are left out.
    const hmac = settings.hmac ?? (isSame ? before.settings.hmac : undefined);
    const root = settings.root ?? (isSame ? before.settings.root : undefined);
    const completeSettings = { ...settings, ...defined({ hmac, root }) };
    await this.#choose({
      ...this.#chosen,
      acme: {
        settings: completeSettings,
        accountKey: isSame ? before.accountKey : generateAcmeAccountKey(),
        failures: 0,
      },
    });
    void this.#orders.order();
    return undefined;
  }

  /** Retries the ACME order now, for use after the cause of a failure has been fixed. */
  orderAgain(): Refusal | undefined {
    if (this.#chosen.acme === undefined) return refuse("no-such-thing", { kind: "acme" });
    if (this.#orders.isUnderWay) return underWay;
    void this.#orders.order();
    return undefined;
  }

  /** Returns the response to the ACME challenge with this token. */
  proof(token: string): string | undefined {
    return this.#orders.proof(token);
  }

  async close(): Promise<void> {
    await this.#checkTask?.stop();
  }

  async #renewIfDue(): Promise<void> {
    await this.#renewOwn();
    await this.#orders.orderIfDue();
  }

  async #renewOwn(): Promise<void> {
    if (!this.#authority) return;
    const { names, clock, log } = this.#parts;
    const boxNames = namesOfBox(names(), this.#local);
    const certifiedNames = new Set(this.#own?.facts.names);
    // Reissue the certificate if it lacks one of the box's names or addresses, or if it has a DNS name that
    // the box no longer uses. An IP address that the box no longer has is no reason to reissue, since the box
    // might get that address back.
    const isMissing = [...boxNames.dns, ...boxNames.ip].some((name) => !certifiedNames.has(name));
    const hasStaleName = [...certifiedNames].some(
      (name) => /[a-z]/.test(name) && !name.includes(":") && !boxNames.dns.includes(name),
    );
    if (this.#own && !isMissing && !hasStaleName && !isRenewalDue(this.#own, clock.now())) return;
    const own = await issueCertificate(this.#authority, boxNames, this.#parts);
    await this.#files.saveBundle("own", own);
    this.#own = own;
    log.info("the box's own certificate is new", {
      names: boxNames.dns.length,
      addresses: boxNames.ip.length,
      until: own.facts.until,
    });
    for (const server of this.#listeners) server.setSecureContext({ key: own.key, cert: own.chain });
  }

  /**
   * Installs an uploaded or ACME certificate. Saves the new certificate, then records that it is the active
   * one, then deletes the old certificate. In this order, a crash at any point leaves a usable certificate.
   */
  async #install(
    source: "uploaded" | "acme",
    external: CertificateBundle,
    chosen: CertificateChoice,
  ): Promise<void> {
    await this.#files.saveBundle(source, external);
    await this.#choose(chosen);
    this.#activate(external);
    await this.#files.deleteBundle(source === "acme" ? "uploaded" : "acme");
  }

  async #choose(chosen: CertificateChoice): Promise<void> {
    await this.#files.saveChoice(chosen);
    this.#chosen = chosen;
  }

  #activate(external: CertificateBundle | undefined): void {
    this.#external = external;
    this.#externalContext = external && createSecureContext({ key: external.key, cert: external.chain });
    if (external) this.#lost = false;
  }
}

const noTls = refuse("bad-input", { field: "certificate", detail: "cert-no-tls" });
const underWay = refuse("bad-input", { field: "certificate", detail: "cert-under-way" });
