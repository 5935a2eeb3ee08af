// The certificate services of several boxes around one state in memory.

import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { refuse } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { issueCertificate, makeAuthority } from "#features/network/certificates/authority.ts";
import { Certificates } from "#features/network/certificates/certificate-selection.ts";
import { keepCertificate, keepCupsPins } from "#features/network/certificates/kept-certificate.ts";
import { type SharingCore, SiteCertificate } from "#features/network/certificates/site-certificate.ts";
import type { KeyType } from "#runtime/network/client-hello.ts";
import { systemRandom } from "#runtime/random.ts";
import { discardingLog } from "#test/daemon/printing/spool-fixture.ts";
import { Site, secrets } from "#test/daemon/settings/site-fixture.ts";
import { ManualClock, readDateOfPeers } from "#test/fakes/clock.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";

export const host = "print.school.example";

export class SiteBoxes implements AsyncDisposable {
  readonly site = new Site();
  readonly clock = new ManualClock(readDateOfPeers());
  readonly root = mkdtempSync(join(tmpdir(), "quoin-certificates-"));
  names = [host];
  readonly #boxes = new Map<string, { core: SharingCore; certificates: Certificates }>();

  /** Starts a box, or starts it again. */
  async start(name: string, role: SharingCore["role"] = "voter"): Promise<Certificates> {
    const { site, clock } = this;
    const { id: box, shared: sharedSettings } = await site.start(name, { role });
    const accounting: SharingCore["accounting"] = {
      async execute(command) {
        site.world.from = box;
        return site.cutOff.has(box) ? refuse("box-cut-off") : site.world.execute(command);
      },
    };
    const core = { box, role, sharedSettings, secrets, accounting };
    const listOthers = () =>
      [...this.#boxes].flatMap(([other, each]) => (other === name ? [] : each.certificates));
    const certificates = await Certificates.open({
      box,
      boxName: name,
      data: join(this.root, name),
      tls: true,
      announced: false,
      names: () => this.names,
      domains: () => [],
      http: testHttpClient(),
      clock,
      random: systemRandom,
      log: discardingLog,
      site: new SiteCertificate(core),
      otherBoxes: {
        async publishProof(proof) {
          for (const other of listOthers()) other.holdProof(proof);
        },
        listCupsPins: async () => listOthers().map((other) => other.cupsComputers.pins),
      },
    });
    this.#boxes.set(name, { core, certificates });
    return certificates;
  }

  async stop(name: string): Promise<void> {
    await this.#boxes.get(name)?.certificates.close();
    this.#boxes.delete(name);
  }

  /** Lets every box follow the state once. */
  async settle(): Promise<void> {
    for (const { core, certificates } of this.#boxes.values()) {
      await certificates.followSite();
      await keepCupsPins(core, certificates.cupsComputers);
      await keepCertificate(core, certificates);
    }
  }

  /** Makes the files of a certificate from the authority "School". */
  async buy(days: number, name = host, keyType: KeyType = "ec"): Promise<Buffer[]> {
    const lifetimes = { certificateMs: days * dayMs, authorityMs: 9_000 * dayMs };
    const parts = { clock: this.clock, random: systemRandom, lifetimes };
    const authority = await makeAuthority("School", parts);
    const { key, chain } = await issueCertificate(authority, { dns: [name], ip: [] }, parts, { keyType });
    return [Buffer.from(key + chain)];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const name of this.#boxes.keys()) await this.stop(name);
    this.site[Symbol.dispose]();
    rmSync(this.root, { recursive: true });
  }
}

/** Returns the certificate that a client gets for a name. */
export async function readShown(
  { tls }: Certificates,
  name = host,
  keyTypes: readonly KeyType[] = ["ec", "rsa"],
): Promise<X509Certificate> {
  assert.ok(tls);
  return new X509Certificate((await tls.choose({ name, keyTypes, verifiesEcdsa: true }, "127.0.0.1")).chain);
}
