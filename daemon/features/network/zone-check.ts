// Compares what the site's name server answers with the records by which other networks find the queues (RFC 6763).
import { Resolver } from "node:dns/promises";

/** A queue as it should be found. */
export interface ExpectedService {
  readonly name: string;
  readonly type: "ipp" | "ipps";
  readonly port: number;
  /** Path of the queue at its server. */
  readonly path: string;
}

/** `browse`: devices are not told that this domain has printers. The others are about one queue. */
export type ZoneProblem = "silent" | "browse" | "missing" | "port" | "path" | "host";

export interface ZoneFinding {
  readonly service?: ExpectedService;
  /** Absent: found as it should be. */
  readonly problem?: ZoneProblem;
  readonly host?: string;
}

/** A person waits for the answer. */
const limits = { timeout: 2_500, tries: 2 };

/** `servers`: of a test; else those that this machine uses. */
export async function checkZone(
  domain: string,
  services: readonly ExpectedService[],
  servers?: readonly string[],
): Promise<readonly ZoneFinding[]> {
  const resolver = new Resolver(limits);
  if (servers) resolver.setServers(servers);
  const pointers = new Map<string, Promise<readonly string[]>>();
  const pointersOf = (name: string): Promise<readonly string[]> => {
    const known =
      pointers.get(name) ?? resolver.resolvePtr(name).then((all) => all.map(plainName), noRecords);
    pointers.set(name, known);
    return known;
  };
  try {
    const browse = await pointersOf(`lb._dns-sd._udp.${domain}`);
    const found = await Promise.all(
      services.map((service) => checkService(resolver, domain, service, pointersOf)),
    );
    return [browse.includes(plainName(domain)) ? {} : { problem: "browse" }, ...found];
  } catch {
    return [{ problem: "silent" }];
  }
}

async function checkService(
  resolver: Resolver,
  domain: string,
  service: ExpectedService,
  pointersOf: (name: string) => Promise<readonly string[]>,
): Promise<ZoneFinding> {
  const type = `_${service.type}._tcp.${domain}`;
  const instance = `${service.name.replaceAll(".", String.raw`\.`)}.${type}`;
  // AirPrint asks for the subtype only.
  const lists = await Promise.all([pointersOf(type), pointersOf(`_universal._sub.${type}`)]);
  const [server] = await resolver.resolveSrv(instance).catch(noRecords);
  if (!server || lists.some((list) => !list.includes(plainName(instance))))
    return { service, problem: "missing" };
  const host = server.name;
  if (server.port !== service.port) return { service, problem: "port", host };
  const text = (await resolver.resolveTxt(instance).catch(noRecords)).flat();
  if (!text.includes(`rp=${service.path}`)) return { service, problem: "path", host };
  const addresses = await resolver
    .resolve4(host)
    .catch((error) => noRecords(error) && resolver.resolve6(host).catch(noRecords));
  return addresses.length > 0 ? { service, host } : { service, problem: "host", host };
}

/** The server answered that there is nothing; anything else is no answer. */
function noRecords(error: NodeJS.ErrnoException): [] {
  if (error.code === "ENOTFOUND" || error.code === "ENODATA") return [];
  throw error;
}

/** Without the escapes of DNS, which servers write differently. */
const plainName = (name: string): string =>
  name
    .replace(/\.$/, "")
    .replaceAll(/\\(\d{3}|.)/g, (_, sign: string) =>
      sign.length === 3 ? String.fromCharCode(Number(sign)) : sign,
    )
    .toLowerCase();
