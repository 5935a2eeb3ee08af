// Holds the uploaded or ACME certificate of a box, and decides whether that is the site's or one of the box alone.

import { isDeepStrictEqual } from "node:util";
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { Refusal } from "#domain/refusal.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import type { CertificateBundle } from "./bundle.ts";
import type { CertificateFiles, Choice } from "./certificate-files.ts";
import { type CupsComputers, listRefusing, toOffered } from "./cups-computers.ts";
import { coversHost } from "./host-names.ts";
import type { SiteCertificate } from "./site-certificate.ts";

export interface ChosenCertificateParts extends Pick<Core, "box" | "clock" | "log"> {
  readonly names: () => readonly string[];
  /** Without it, every choice holds at this box only. */
  readonly site?: SiteCertificate;
}

const noChoice: Choice = { source: "own", bundles: [] };

export class ChosenCertificate {
  readonly #parts: ChosenCertificateParts;
  readonly #files: CertificateFiles;
  readonly #computers: CupsComputers;
  readonly #enqueue = createSerialQueue();
  /** Reviews have their own queue, so that a shutdown does not wait for the cluster. */
  readonly #reviewInTurn = createSerialQueue();
  #current = noChoice;
  #isApart = false;

  constructor(parts: ChosenCertificateParts, files: CertificateFiles, computers: CupsComputers) {
    this.#parts = parts;
    this.#files = files;
    this.#computers = computers;
  }

  get current(): Choice {
    return this.#current;
  }

  /** True if the other boxes have another uploaded or ACME certificate than this one, or none. */
  get isApart(): boolean {
    return this.#isApart;
  }

  /** The certificates that have not expired. */
  get valid(): CertificateBundle[] {
    return this.#current.bundles.filter(({ facts }) => facts.until > this.#parts.clock.now());
  }

  async load(): Promise<void> {
    const chosen = await this.#files.chosen();
    const bundles = await this.#files
      .externalBundles(chosen.source)
      .catch((error: unknown) => void this.#parts.log.error("a certificate is lost", { error }));
    this.#current = { ...chosen, bundles: bundles ?? [] };
  }

  /** Takes the site's certificate. If the site has none, a voter gives it the one that it has. */
  synchronize(): Promise<void> {
    return this.#enqueue(async () => {
      const { site } = this.#parts;
      if ((await this.#follow()) !== "vacant" || site?.role !== "voter") return;
      if (this.#current.bundles.length > 0) await this.#share({ owner: this.#parts.box, ...this.#current });
    });
  }

  /** Updates the list of stopped computers. */
  reviewComputers(): Promise<void> {
    return this.#reviewInTurn(() => this.#computers.review(this.valid.map(toOffered)));
  }

  /**
   * Makes an operator's choice the site's. If the box is cut off, or is an observer that cannot prove who is asking,
   * it holds at this box only. `build` returns undefined to change nothing.
   */
  choose(build: (current: Choice) => Choice | undefined, asker?: Actor): Promise<Refusal | undefined> {
    return this.#enqueue(async () => {
      const ofSite = await this.#follow();
      // An order that is placed here must not take away the certificate that the other boxes have.
      const built = build(typeof ofSite === "object" && this.valid.length === 0 ? ofSite : this.#current);
      if (!built) return undefined;
      const { box, clock, site } = this.#parts;
      const lastAt = (typeof ofSite === "object" ? ofSite : this.#current).chosenAt ?? 0;
      const choice = { ...built, owner: box, chosenAt: Math.max(clock.now(), lastAt + 1) };
      if (site) {
        const refusal = await this.#share(choice, asker);
        if (refusal?.refused !== "box-cut-off" && refusal?.refused !== "browser-needed") return refusal;
        this.#isApart = true;
      }
      await this.#keep({ ...choice, isShared: false });
      return undefined;
    });
  }

  /** Changes the choice wherever it holds: at the site or at this box. `build` returns undefined to change nothing. */
  update(build: (current: Choice) => Choice | undefined, asker?: Actor): Promise<Refusal | undefined> {
    return this.#enqueue(async () => {
      await this.#follow();
      const choice = build(this.#current);
      if (choice && this.#current.isShared) return this.#share(choice, asker);
      if (choice) await this.#keep(choice);
      await this.#follow();
      return undefined;
    });
  }

  /** Deletes the site's certificate. A box that has one of its own deletes that, and takes the site's. */
  remove(asker?: Actor): Promise<Refusal | undefined> {
    return this.update(() => noChoice, asker);
  }

  /** Takes over the certificate that a replaced box had for itself. */
  inherit(choice: Choice): Promise<void> {
    return this.#enqueue(() => this.#keep({ ...choice, owner: this.#parts.box }));
  }

  async #follow(): Promise<Choice | "vacant" | "unknown"> {
    const { box, site } = this.#parts;
    const ofSite = (await site?.read()) ?? "unknown";
    if (ofSite === "unknown") return ofSite;
    const { isShared, owner } = this.#current;
    if (typeof ofSite === "object") {
      await this.#keep(this.#takes(ofSite) ? ofSite : { ...this.#current, isShared: false });
      this.#isApart = !this.#current.isShared && site?.role !== "alone";
      return ofSite;
    }
    // A box that has left its cluster keeps only a certificate that was put in at this box.
    if (ofSite === "none" && isShared)
      await this.#keep(owner === box ? { ...this.#current, isShared: false } : noChoice);
    this.#isApart = site?.role === "observer" && this.#current.source !== "own";
    return "vacant";
  }

  #takes(ofSite: Choice): boolean {
    const { box, clock } = this.#parts;
    const { isShared, owner, chosenAt, acme } = this.#current;
    if (isShared)
      return owner !== box || ofSite.owner === box || ofSite.source === "own" || !this.#losesName(ofSite);
    if (this.#losesName(ofSite)) return false;
    if ((ofSite.chosenAt ?? 0) > (chosenAt ?? 0)) return true;
    const isSame = this.valid[0]?.facts.fingerprint === ofSite.bundles[0]?.facts.fingerprint;
    if (chosenAt !== undefined) return isSame && !acme;
    // An upload from an earlier version must not end the renewals at this box, which nobody asked for.
    if (acme && !ofSite.acme) return false;
    // Another box kept this certificate from an earlier version, so nobody was warned which computers it would
    // stop here.
    const refusing = listRefusing(this.#computers.pins, ofSite.bundles.map(toOffered), clock.now());
    return refusing.every(({ stoppedAt }) => stoppedAt !== undefined);
  }

  /** Boxes may have a name each, with a certificate for it. One for another box's name does not replace that. */
  #losesName({ bundles, acme }: Choice): boolean {
    const certified = this.valid[0]?.facts.names ?? [];
    const isLost = (name: string): boolean =>
      !coversHost(bundles[0]?.facts.names ?? [], name) || acme?.settings.names.includes(name) === false;
    const configured = this.#parts.names().filter((name) => coversHost(certified, name));
    if (this.#parts.names().length > 0) return configured.some(isLost);
    return certified.length > 0 && certified.every(isLost);
  }

  async #share(choice: Choice, asker?: Actor): Promise<Refusal | undefined> {
    const refusal = await this.#parts.site?.write(choice, asker);
    if (refusal) return refusal;
    this.#isApart = false;
    await this.#keep({ ...choice, isShared: true });
    return undefined;
  }

  async #keep(choice: Choice): Promise<void> {
    if (isDeepStrictEqual(choice, this.#current)) return;
    await this.#files.saveExternal(choice);
    this.#current = choice;
    await this.reviewComputers();
  }
}
