// Knows which certificate the computers that print by CUPS have seen, and so which of them another one would stop.
//
// CUPS 2.4 remembers the first certificate of each host. It accepts another only if that ends later and has the
// host's name, whoever signed it. Otherwise it pauses the queue (httpCredentialsGetTrust in cups/tls-gnutls.c).
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { join } from "node:path";
import { z } from "zod";
import type { Core } from "#core.ts";
import { dayMs } from "#domain/time-units.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile } from "#runtime/formats/json-file.ts";
import { maxLeafValidityMs } from "./authority.ts";
import type { CertificateBundle, CertificateFacts } from "./bundle.ts";
import { coversHost, isDnsName } from "./host-names.ts";

/** Stands for the hosts under which computers printed before the box kept this list. */
export const anyHost = "*";

/** A host becomes part of a file's name, and of a command that an administrator copies. */
const isHost = (host: string): boolean =>
  isDnsName(host.replace(/^\*/, "any")) || (isIP(host) !== 0 && !host.includes("%"));

const cupsPin = z.object({
  host: z.string().refine(isHost),
  /** Without an address, the entry stands for computers that the box cannot name. */
  address: z.string().exactOptional(),
  /** The certificate that was last accepted. The one that is remembered ends no later. */
  fingerprint: z.string(),
  until: z.number(),
  isExternal: z.boolean(),
  seenAt: z.number().exactOptional(),
  /** Since when the host has a certificate that these computers refuse. */
  stoppedAt: z.number().exactOptional(),
});
export const cupsPins = z.array(cupsPin).catch([]);
export type CupsPin = z.output<typeof cupsPin>;

export type OfferedCertificate = Pick<CertificateFacts, "names" | "until" | "fingerprint">;

/** An address is kept this long after its last job, and a stopped computer is reported for as long. */
const keptDays = 30;
/** After its certificate has expired, a computer still needs one with the host's name, also after the holidays. */
const keptAfterExpiryMs = 120 * dayMs;
/** Beyond these numbers, the entries that were used longest ago first lose their address, and then go. */
const maxNamed = 2_000;
const maxUnnamed = 100;

/** CUPS looks at the end of the first certificate, and not at that of its issuers. */
export const toOffered = ({ chain, facts }: CertificateBundle): OfferedCertificate => ({
  ...facts,
  until: new X509Certificate(chain).validToDate.getTime(),
});

export const isAcceptedBy = (pin: CupsPin, { names, until, fingerprint }: OfferedCertificate): boolean =>
  fingerprint === pin.fingerprint || (until > pin.until && coversHost(names, pin.host));

/** Says whether the box can issue a certificate that ends after the remembered one. */
export const canOutlast = ({ until }: CupsPin, now: number): boolean => until < now + maxLeafValidityMs;

/** Lists the computers that refuse the box if it has these uploaded or ACME certificates. */
export function listRefusing(
  pins: readonly CupsPin[],
  external: readonly OfferedCertificate[],
  now: number,
): CupsPin[] {
  const unknownHosts = external
    .flatMap(({ names }) => names)
    .filter((host) => isHost(host) && !pins.some((pin) => pin.host === host && !pin.address));
  return pins
    .flatMap((pin) => (pin.host === anyHost ? unknownHosts.map((host) => ({ ...pin, host })) : pin))
    .filter((pin) => {
      const offered = external.find(({ names }) => coversHost(names, pin.host));
      return !(offered ? isAcceptedBy(pin, offered) : canOutlast(pin, now));
    });
}

const keyOf = ({ host, address, fingerprint }: CupsPin): string => `${host} ${address ?? fingerprint}`;
const withoutAddress = ({ address: _address, seenAt: _seenAt, ...pin }: CupsPin): CupsPin => pin;

export interface CupsComputersParts extends Pick<Core, "data" | "clock" | "log"> {
  /** How long the site keeps the history of jobs. No address is kept longer. */
  readonly historyDays?: () => number;
}

export class CupsComputers {
  readonly #parts: CupsComputersParts;
  readonly #file: string;
  /** In the order of their last job, the oldest first. */
  readonly #pins = new Map<string, CupsPin>();
  #saved: string | undefined;
  /** What computers saw at other boxes. The same name may lead them to this one. */
  elsewhere: readonly CupsPin[] = [];

  constructor(parts: CupsComputersParts) {
    this.#parts = parts;
    this.#file = join(parts.data, "cups-computers.json");
  }

  /** Returns false if the list is missing or damaged. */
  async load(): Promise<boolean> {
    const pins = await readDispensableFile(this.#file, z.array(cupsPin), this.#parts.log);
    this.#saved = JSON.stringify(pins);
    for (const pin of pins ?? []) this.add(pin);
    return pins !== undefined;
  }

  get pins(): CupsPin[] {
    return [...this.#pins.values()];
  }

  add(pin: CupsPin): void {
    if (!isHost(pin.host)) return;
    this.#pins.delete(keyOf(pin));
    this.#pins.set(keyOf(pin), pin);
    if (this.#pins.size > 2 * maxNamed) this.#forget();
  }

  /** Lists what a certificate that the box issues for `host` has to satisfy. */
  pinsOf(host: string): CupsPin[] {
    const now = this.#parts.clock.now();
    return [...this.pins, ...this.elsewhere].filter((pin) => pin.host === host && canOutlast(pin, now));
  }

  listStopped(): CupsPin[] {
    const since = this.#parts.clock.now() - keptDays * dayMs;
    return this.pins.filter(({ stoppedAt }) => stoppedAt !== undefined && stoppedAt > since);
  }

  /** The certificates that printing computers have seen, without their addresses and in a stable order. */
  summarize(): CupsPin[] {
    const printing = this.pins.filter(({ stoppedAt }) => stoppedAt === undefined).map(withoutAddress);
    return [...new Map(printing.map((pin) => [keyOf(pin), pin])).values()]
      .sort((one, other) => other.until - one.until || keyOf(one).localeCompare(keyOf(other)))
      .slice(0, maxUnnamed);
  }

  /** Notes who refuses the certificates that are in use now, and saves the list. One call at a time. */
  async review(external: readonly OfferedCertificate[]): Promise<void> {
    const now = this.#parts.clock.now();
    const refusing = listRefusing(this.pins, external, now);
    for (const [key, { stoppedAt: _stoppedAt, ...pin }] of this.#pins) this.#pins.set(key, pin);
    for (const pin of refusing) this.#pins.set(keyOf(pin), { ...pin, stoppedAt: pin.stoppedAt ?? now });
    this.#forget();
    const text = JSON.stringify(this.pins);
    if (text === this.#saved) return;
    try {
      await replaceFile(this.#file, text);
      this.#saved = text;
    } catch (error) {
      this.#parts.log.warn("the list of the computers that print by CUPS is not saved", { error });
    }
  }

  #forget(): void {
    const { clock, historyDays } = this.#parts;
    const named = this.pins.filter(({ address }) => address !== undefined);
    const keptMs = Math.min(keptDays, historyDays?.() ?? keptDays) * dayMs;
    for (const [index, pin] of named.entries()) {
      if (index >= named.length - maxNamed && (pin.seenAt ?? 0) + keptMs >= clock.now()) continue;
      this.#pins.delete(keyOf(pin));
      this.#pins.set(keyOf(withoutAddress(pin)), withoutAddress(pin));
    }
    const unnamed = this.pins.filter(({ address }) => address === undefined);
    for (const [index, pin] of unnamed.entries())
      if (index < unnamed.length - maxUnnamed || pin.until + keptAfterExpiryMs < clock.now())
        this.#pins.delete(keyOf(pin));
  }
}
