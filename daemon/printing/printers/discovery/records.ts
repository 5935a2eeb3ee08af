// Assembles printers' DNS-SD announcements (RFC 6763, Bonjour Printing Specification 1.2 §9) from records
// spread over many responses; existing libraries see only printers whose records share one packet. All input
// is size-limited, because any machine on the network can respond.
import { defined } from "#domain/defined.ts";
import { toIdentifier } from "#domain/printers/device-identity.ts";

/** One decoded DNS resource record. Its `data` has not been validated yet. */
export interface DnsRecord {
  readonly name: string;
  readonly type: string;
  /** In seconds; 0 withdraws the record (a goodbye, RFC 6762 §10.1). */
  readonly ttl?: number | undefined;
  readonly data?: unknown;
}

export interface AnnouncedPrinter {
  /** The name under which the printer announces itself. */
  readonly name: string;
  readonly uri: string;
  readonly model?: string;
  readonly place?: string;
  readonly color?: boolean;
  readonly duplex?: boolean;
  readonly uuid?: string;
}

export interface Question {
  readonly name: string;
  readonly type: "PTR" | "SRV" | "TXT" | "A";
}

/** The service types, TLS first, so that a printer that announces both is used encrypted. */
const services = [
  { type: "_ipps._tcp.local", scheme: "ipps" },
  { type: "_ipp._tcp.local", scheme: "ipp" },
] as const;

export const browseQuestions: readonly Question[] = services.map(({ type }) => ({ name: type, type: "PTR" }));

/** More announcements than any real network has, so that a host that floods them cannot exhaust memory. */
const maxInstances = 10_000;
const maxTextLength = 127;

interface Instance {
  /** The instance name with its original case, for display. */
  readonly name: string;
  readonly scheme: "ipp" | "ipps";
  server?: { readonly host: string; readonly port: number };
  facts?: ReadonlyMap<string, string>;
  /** The sender's IP address, used if the host sends no A record. */
  from: string;
}

/** Collects DNS records until they describe printers. */
export class Announcements {
  readonly #instances = new Map<string, Instance>();
  readonly #hosts = new Map<string, string>();

  /** Adds the records of one response, which came from the address `from`. */
  add(records: readonly DnsRecord[], from: string): void {
    for (const record of records) if (record.type === "PTR") this.#addPointer(record, from);
    for (const record of records) this.#addDetails(record, from);
  }

  #addPointer({ name, ttl, data }: DnsRecord, from: string): void {
    const service = services.find(({ type }) => type === name.toLowerCase());
    if (service === undefined || typeof data !== "string" || !data.toLowerCase().endsWith(`.${service.type}`))
      return;
    const key = data.toLowerCase();
    if (ttl === 0) this.#instances.delete(key);
    else if (!this.#instances.has(key) && this.#instances.size < maxInstances)
      this.#instances.set(key, {
        name: sanitizeText(data.slice(0, -service.type.length - 1)),
        scheme: service.scheme,
        from,
      });
  }

  #addDetails({ name, type, data }: DnsRecord, from: string): void {
    const key = name.toLowerCase();
    if (type === "A" && typeof data === "string" && this.#hosts.size < maxInstances)
      this.#hosts.set(key, data);
    const instance = this.#instances.get(key);
    if (instance === undefined) return;
    if (type === "SRV") {
      const server = parseSrvData(data);
      if (server) Object.assign(instance, { server, from });
    }
    if (type === "TXT") instance.facts = parseTxtData(data);
  }

  /** Lists questions for the records that known printers are still missing. */
  missing(): Question[] {
    const questions: Question[] = [];
    for (const [name, { server, facts }] of this.#instances) {
      if (server === undefined) questions.push({ name, type: "SRV" });
      else if (!this.#hosts.has(server.host)) questions.push({ name: server.host, type: "A" });
      if (facts === undefined) questions.push({ name, type: "TXT" });
    }
    return questions;
  }

  /** Lists the printers without duplicates, sorted by name. */
  printers(): AnnouncedPrinter[] {
    const found = new Map<string, AnnouncedPrinter>();
    for (const { scheme } of services) {
      for (const instance of this.#instances.values()) {
        const printer = instance.scheme === scheme ? this.#toPrinter(instance) : undefined;
        if (printer === undefined) continue;
        // The same name on the same host is one printer, whether it is announced with or without TLS.
        const key = `${new URL(printer.uri.replace(/^ipps?:/, "http:")).hostname} ${printer.name}`;
        if (!found.has(key)) found.set(key, printer);
      }
    }
    return [...found.values()].toSorted((a, b) => a.name.localeCompare(b.name));
  }

  #toPrinter({ name, scheme, server, facts, from }: Instance): AnnouncedPrinter | undefined {
    if (server === undefined) return undefined;
    // An announcement from this machine itself is for a USB printer, which `ipp-usb` serves only on loopback,
    // so use localhost. Other printers are addressed by IP address, because daemons can rarely resolve .local
    // names.
    const host = from.startsWith("127.") ? "localhost" : (this.#hosts.get(server.host) ?? from);
    const path = (facts?.get("rp") ?? "ipp/print").replace(/^\/+/, "");
    const uri = `${scheme}://${host.includes(":") ? `[${host}]` : host}${server.port === 631 ? "" : `:${server.port}`}/${path}`;
    if (!URL.canParse(uri)) return undefined;
    const model = sanitizeText(facts?.get("ty") ?? "");
    const place = sanitizeText(facts?.get("note") ?? "");
    const color = parseTxtBoolean(facts?.get("color"));
    const duplex = parseTxtBoolean(facts?.get("duplex"));
    return {
      name: name === "" ? host : name,
      uri,
      ...(model === "" ? {} : { model }),
      ...(place === "" ? {} : { place }),
      ...defined({ color, duplex, uuid: toIdentifier(facts?.get("uuid")) }),
    };
  }
}

function parseSrvData(data: unknown): Instance["server"] {
  const { target, port } = (data ?? {}) as { target?: unknown; port?: unknown };
  return typeof target === "string" && typeof port === "number" && port > 0
    ? { host: target.toLowerCase(), port }
    : undefined;
}

/** Parses a TXT record. Keys are case-insensitive, and the first occurrence wins (RFC 6763 §6.4). */
function parseTxtData(data: unknown): ReadonlyMap<string, string> {
  const facts = new Map<string, string>();
  for (const part of Array.isArray(data) ? data : [data]) {
    const [, key, value] =
      /^([^=]+)=(.*)$/s.exec(Buffer.isBuffer(part) ? part.toString("utf8") : String(part ?? "")) ?? [];
    if (key !== undefined && value !== undefined && !facts.has(key.toLowerCase()))
      facts.set(key.toLowerCase(), value);
  }
  return facts;
}

/** Parses a Bonjour boolean: T is true, F is false, and U is unknown. */
const parseTxtBoolean = (value: string | undefined): boolean | undefined =>
  value === "T" ? true : value === "F" ? false : undefined;

const sanitizeText = (text: string): string =>
  text
    .replace(/[\p{C}\p{Z}]+/gu, " ")
    .trim()
    .slice(0, maxTextLength);
