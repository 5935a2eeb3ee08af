// The certificates that the box's own authority issues, and the authority's name constraints.
//
// A device rejects a whole certificate if one of its names is outside the constraints of the authority's
// certificate that the device holds. So the main certificate has only the names that every certificate of
// the authority has permitted. A name that was added later has a certificate of its own, chosen by SNI. So has a
// host whose CUPS computers would refuse the main one. An RSA certificate is made when a client first needs it.

import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import type { Log } from "#runtime/logs/log.ts";
import type { KeyType } from "#runtime/network/client-hello.ts";
import {
  type BoxAuthority,
  isAuthorityDue,
  isRenewalDue,
  issueCertificate,
  issuedAtOf,
  loadOrCreateAuthority,
  makeAuthority,
  reissueAuthority,
  type ServerCertificateParts,
} from "./authority.ts";
import type { CertificateBundle, CertificateFacts } from "./bundle.ts";
import type { BundleName, CertificateFiles } from "./certificate-files.ts";
import { type CupsPin, isAcceptedBy } from "./cups-computers.ts";
import { type CertificateNames, machineName, namesOfBox } from "./host-names.ts";
import {
  localDomains,
  type NameConstraints,
  networkOfAddress,
  permitsHost,
  privateNetworks,
} from "./name-constraints.ts";
import type { ConstraintState } from "./state.ts";

export interface OwnCertificatesParts extends ServerCertificateParts {
  /** The host names that an administrator configured for all boxes. The first is shown to users. */
  readonly names: () => readonly string[];
  /** The site's domains, which the authority permits besides the names. */
  readonly domains: () => readonly string[];
  readonly log: Log;
}

interface WantedCertificate extends CertificateNames {
  readonly keyType?: KeyType;
  /** The computers that must accept it. */
  readonly pins?: readonly CupsPin[];
  /** True for a host that computers print to, but that is not, or no longer, a name of the box. */
  readonly isForeign?: boolean;
}

/** What the box knows about the host that a client asks for. */
interface AskedHost {
  readonly host: string;
  /** Whether it is a name of the settings or of a queue. */
  readonly isConfigured: boolean;
  readonly pins: readonly CupsPin[];
}

export class OwnCertificates {
  readonly #files: CertificateFiles;
  readonly #parts: OwnCertificatesParts;
  /** The certificates that are loaded or issued when a client first asks. */
  readonly #onDemand = new Map<BundleName, Promise<CertificateBundle>>();
  #mainNames: CertificateNames = { dns: [], ip: [] };
  #authority: BoxAuthority;
  #main: CertificateBundle | undefined;
  #addedNames: readonly CertificateFacts[] = [];

  private constructor(files: CertificateFiles, parts: OwnCertificatesParts, authority: BoxAuthority) {
    this.#files = files;
    this.#parts = parts;
    this.#authority = authority;
  }

  /** Loads or creates the authority. Throws a data-damaged Fault if it cannot be read. */
  static async open(files: CertificateFiles, parts: OwnCertificatesParts): Promise<OwnCertificates> {
    const authority = await loadOrCreateAuthority(files, parts, [...parts.names(), ...parts.domains()]);
    return new OwnCertificates(files, parts, authority);
  }

  get authority(): BoxAuthority {
    return this.#authority;
  }

  /** The certificate for clients that name no host, or a host without a certificate of its own. */
  get main(): CertificateBundle | undefined {
    return this.#main;
  }

  /** Describes the certificate that is served under the box's first name, with the names of all. */
  facts(): CertificateFacts | undefined {
    if (!this.#main) return undefined;
    const all = [...this.#addedNames, this.#main.facts];
    const [first = ""] = this.#parts.names();
    const shown = all.find(({ names }) => names.includes(first)) ?? this.#main.facts;
    return { ...shown, names: all.flatMap(({ names }) => names) };
  }

  constraints(): ConstraintState {
    const { constraints = { domains: [], networks: [] }, earlier, facts } = this.#authority;
    return {
      ...constraints,
      addedNames: this.#parts.names().filter((name) => !this.#wasAlwaysPermitted(name)),
      wasUnconstrained: earlier.some((certificate) => certificate.constraints === undefined),
      ...(earlier.length > 0 ? { reissuedAt: issuedAtOf(facts) } : {}),
    };
  }

  /** Says whether the authority's current certificate permits a DNS name or an IP address. */
  permits(host: string): boolean {
    const { constraints } = this.#authority;
    return constraints !== undefined && permitsHost(constraints, host);
  }

  /** Returns the certificate for a host, or undefined if the main one serves it. */
  async certificateFor(
    { host, isConfigured, pins }: AskedHost,
    keyType: KeyType,
  ): Promise<CertificateBundle | undefined> {
    const main = this.#main?.facts;
    const isInMain = main?.names.includes(host) === true;
    const isAdded = isConfigured && !isInMain && this.permits(host);
    const names = isIP(host) === 0 ? { dns: [host], ip: [] } : { dns: [], ip: [host] };
    if (keyType === "rsa")
      return this.#serve(isAdded ? `names-rsa/${host}` : "own-rsa", {
        ...(isAdded ? names : this.#mainNames),
        keyType,
      });
    if (!isAdded && main && pins.every((pin) => isAcceptedBy(pin, main))) return undefined;
    return this.#serve(`names/${host}`, { ...names, pins, isForeign: !isAdded && !isInMain });
  }

  /**
   * Brings the authority and its certificates up to date. `local` is the box's name without ".local".
   * `isInUse` says whether a name with a certificate of its own is still the box's.
   */
  async renew(local: string, isInUse: (name: string) => boolean): Promise<void> {
    const all = namesOfBox(this.#parts.names(), local);
    await this.#constrain(all);
    const main = {
      dns: all.dns.filter((name) => this.#wasAlwaysPermitted(name)),
      ip: all.ip.filter((address) => this.#wasAlwaysPermitted(address)),
    };
    this.#main = await this.#keepOrIssue("own", main, this.#main);
    this.#mainNames = main;
    for (const file of this.#onDemand.keys()) {
      const [, host] = file.split("/");
      if (host !== undefined && !isInUse(host)) this.#onDemand.delete(file);
    }
    const added = this.#parts.names().filter((name) => !main.dns.includes(name) && this.permits(name));
    const served = await Promise.all(
      added.map((name) => this.#serve(`names/${name}`, { dns: [name], ip: [] })),
    );
    this.#addedNames = served.map(({ facts }) => facts);
    await this.#files.deleteSingleNames((name) => !isInUse(name));
  }

  /**
   * Reissues the authority's certificate if it is due, if it has no constraints, or if they lack a name or
   * domain of the settings. Nothing else widens them: a DHCP server can choose the machine's name and
   * addresses.
   */
  async #constrain({ ip }: CertificateNames): Promise<void> {
    const before = this.#authority.constraints;
    const configured = [...this.#parts.names(), ...this.#parts.domains()];
    const isWideEnough = before !== undefined && configured.every((name) => permitsHost(before, name));
    if (isWideEnough && !isAuthorityDue(this.#authority, this.#parts)) return;
    const machine = machineName().filter((name) => !before || permitsHost(before, name));
    const constraints: NameConstraints = isWideEnough
      ? before
      : {
          domains: [...new Set([...localDomains, ...machine, ...configured])],
          // Devices that hold an authority without constraints may know the box by a public address.
          networks: before?.networks ?? [...privateNetworks, ...ip.filter(isPublic).map(networkOfAddress)],
        };
    this.#authority = await reissueAuthority(this.#files, this.#authority, constraints, this.#parts);
    this.#parts.log.warn("the certificate of the box's authority is new; its key and name stay", {
      domains: constraints.domains,
      fingerprint: this.#authority.facts.fingerprint,
    });
  }

  #wasAlwaysPermitted(host: string): boolean {
    return [this.#authority, ...this.#authority.earlier].every(
      ({ constraints }) => constraints === undefined || permitsHost(constraints, host),
    );
  }

  /** Loads, issues or renews a certificate. Concurrent handshakes wait for each other, and so share the work. */
  #serve(file: BundleName, wanted: WantedCertificate): Promise<CertificateBundle> {
    const served = Promise.resolve(this.#onDemand.get(file))
      .catch(() => undefined)
      .then((loaded) => this.#keepOrIssue(file, wanted, loaded));
    this.#onDemand.set(file, served);
    return served;
  }

  /**
   * Returns the stored certificate if it is still as `wanted`, else a new one. A kept certificate gets
   * the authority's current certificate as its chain, so that clients that have pinned it go on.
   */
  async #keepOrIssue(
    file: BundleName,
    wanted: WantedCertificate,
    loaded?: CertificateBundle,
  ): Promise<CertificateBundle> {
    // A damaged certificate is simply reissued.
    const kept = loaded ?? (await this.#files.bundle(file).catch(() => undefined));
    if (kept && !this.#needsRenewal(kept, wanted)) {
      if (wanted.isForeign || kept.chain.endsWith(this.#authority.chain)) return kept;
      const chain = new X509Certificate(kept.chain).toString() + this.#authority.chain;
      return { ...kept, chain };
    }
    // Any client can name a foreign host, so an authority that nobody trusts signs it. That is enough for CUPS.
    const issuer = wanted.isForeign
      ? await makeAuthority("Quoin, not to be trusted", this.#parts)
      : this.#authority;
    // Computers that the box does not know may have seen the main certificate under the same host.
    const ends = (wanted.pins ?? []).map(({ until }) => Math.max(until, this.#main?.facts.until ?? 0));
    const outlasts = Math.max(0, ...ends);
    const issued = await issueCertificate(issuer, wanted, this.#parts, { ...wanted, outlasts });
    await this.#files.saveBundle(file, issued);
    this.#parts.log.info("the box's own certificate is new", {
      names: wanted.dns.length,
      addresses: wanted.ip.length,
      until: issued.facts.until,
    });
    return issued;
  }

  /**
   * Says whether a certificate is due, is refused by CUPS, lacks a name, has one too many, or comes from
   * the authority that the box had before a restore. A permitted address that the box has lost may stay,
   * since the box might get it back.
   */
  #needsRenewal(bundle: CertificateBundle, { dns, ip, pins = [], isForeign }: WantedCertificate): boolean {
    if (isRenewalDue(bundle, this.#parts.clock.now())) return true;
    if (!pins.every((pin) => isAcceptedBy(pin, bundle.facts))) return true;
    if (isForeign) return false;
    const certified = bundle.facts.names;
    const isStale = (name: string): boolean =>
      isIP(name) === 0 ? !dns.includes(name) : !this.#wasAlwaysPermitted(name);
    return (
      [...dns, ...ip].some((name) => !certified.includes(name)) ||
      certified.some(isStale) ||
      !(
        bundle.chain.endsWith(this.#authority.chain) ||
        new X509Certificate(bundle.chain).verify(new X509Certificate(this.#authority.chain).publicKey)
      )
    );
  }
}

const isPublic = (address: string): boolean =>
  !permitsHost({ domains: [], networks: privateNetworks }, address);
