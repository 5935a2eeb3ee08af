// The certificates that the box's own authority issues, and the authority's name constraints.
//
// A device rejects a whole certificate if one of its names is outside the constraints of the authority's
// certificate that the device holds. So the main certificate has only the names that every certificate of
// the authority has permitted. A name that was added later has a certificate of its own, chosen by SNI.
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { createSecureContext, type SecureContext } from "node:tls";
import type { Log } from "../../../runtime/log.ts";
import {
  type BoxAuthority,
  isAuthorityDue,
  issuedAtOf,
  isRenewalDue,
  issueCertificate,
  loadOrCreateAuthority,
  reissueAuthority,
  type ServerCertificateParts,
} from "./authority.ts";
import type { CertificateBundle, CertificateFacts } from "./bundle.ts";
import type { BundleName, CertificateFiles } from "./certificate-files.ts";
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

interface ServedCertificate {
  readonly bundle: CertificateBundle;
  readonly context: SecureContext;
}

export class OwnCertificates {
  readonly #files: CertificateFiles;
  readonly #parts: OwnCertificatesParts;
  /** The certificates for one name each, by that name. */
  readonly #single = new Map<string, Promise<ServedCertificate>>();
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

  /** Returns the certificate for one of the box's names, or undefined if the main certificate has it. */
  async contextFor(name: string): Promise<SecureContext | undefined> {
    if (this.#main?.facts.names.includes(name) || !this.permits(name)) return undefined;
    return (await this.#serve(name)).context;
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
    for (const [name, served] of this.#single) {
      const { bundle } = await served;
      if (!isInUse(name) || this.#needsRenewal(bundle, { dns: [name], ip: [] })) this.#single.delete(name);
      else if (!bundle.chain.endsWith(this.#authority.chain)) this.#single.delete(name);
    }
    const added = this.#parts.names().filter((name) => !main.dns.includes(name) && this.permits(name));
    const served = await Promise.all(added.map((name) => this.#serve(name)));
    this.#addedNames = served.map(({ bundle }) => bundle.facts);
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

  /** Loads or issues the certificate for one name. Concurrent handshakes share the work. */
  #serve(name: string): Promise<ServedCertificate> {
    const known = this.#single.get(name);
    if (known) return known;
    const served = this.#keepOrIssue(`names/${name}`, { dns: [name], ip: [] }).then((bundle) => ({
      bundle,
      context: createSecureContext({ key: bundle.key, cert: bundle.chain }),
    }));
    this.#single.set(name, served);
    served.catch(() => this.#single.delete(name));
    return served;
  }

  /**
   * Returns the stored certificate if it is still right for `names`, else a new one. A kept certificate gets
   * the authority's current certificate as its chain, so that clients that have pinned it go on.
   */
  async #keepOrIssue(
    file: BundleName,
    names: CertificateNames,
    loaded?: CertificateBundle,
  ): Promise<CertificateBundle> {
    // A damaged certificate is simply reissued.
    const kept = loaded ?? (await this.#files.bundle(file).catch(() => undefined));
    if (kept && !this.#needsRenewal(kept, names)) {
      const chain = new X509Certificate(kept.chain).toString() + this.#authority.chain;
      return chain === kept.chain ? kept : { ...kept, chain };
    }
    const issued = await issueCertificate(this.#authority, names, this.#parts);
    await this.#files.saveBundle(file, issued);
    this.#parts.log.info("the box's own certificate is new", {
      names: names.dns.length,
      addresses: names.ip.length,
      until: issued.facts.until,
    });
    return issued;
  }

  /**
   * Says whether a certificate is due, lacks one of `names`, has a name that it must not have, or comes from
   * the authority that the box had before a restore. A permitted address that the box has lost may stay,
   * since the box might get it back.
   */
  #needsRenewal(bundle: CertificateBundle, { dns, ip }: CertificateNames): boolean {
    const certified = bundle.facts.names;
    const isStale = (name: string): boolean =>
      isIP(name) === 0 ? !dns.includes(name) : !this.#wasAlwaysPermitted(name);
    return (
      isRenewalDue(bundle, this.#parts.clock.now()) ||
      [...dns, ...ip].some((name) => !certified.includes(name)) ||
      certified.some(isStale) ||
      !new X509Certificate(bundle.chain).verify(new X509Certificate(this.#authority.chain).publicKey)
    );
  }
}

const isPublic = (address: string): boolean =>
  !permitsHost({ domains: [], networks: privateNetworks }, address);
