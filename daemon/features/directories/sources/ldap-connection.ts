// Connects to a directory, finds one person there and checks their password.
import { isIP, connect as connectPlain, type Socket } from "node:net";
import { connect as connectTls, type ConnectionOptions, type TLSSocket } from "node:tls";
import { AndFilter, Client, type Entry, EqualityFilter, type Filter, FilterParser, OrFilter } from "ldapts";
import { loadSiteAuthorities } from "../../../runtime/outgoing/site-authorities.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { attributesOf, type DirectoryOptions, presetValues } from "./directory-options.ts";
import {
  certificateProblem,
  type SourceProblem,
  isSourceProblem,
  ownSignInProblem,
  problemIn,
} from "./source-problem.ts";
import { binaryId, idAttributes } from "./person-id.ts";

/** Parts of the options by which a directory is reached. */
export type DirectoryAccess = Pick<DirectoryOptions, "address" | "startTls"> &
  Partial<Pick<DirectoryOptions, "authority" | "fingerprint" | "account">>;

export interface DirectoryConnection {
  readonly client: Client;
  close(): void;
}

/** A directory on the same campus answers within a second; one behind a VPN needs a few. */
const connectMs = 10_000;
/** A page of a large search takes seconds on a busy server. */
const answerMs = 60_000;

/** Connects, encrypts, and signs in with the account that reads. Nothing secret is sent before the certificate is known to be the right one. */
export async function connect(
  access: DirectoryAccess,
  password: string | undefined,
  clock: Clock,
): Promise<DirectoryConnection | SourceProblem> {
  const opened = await open(access, clock);
  if (isSourceProblem(opened) || access.account === undefined || access.account === "") return opened;
  const refused = await signIn(opened, access.account, password ?? "");
  if (refused) opened.close();
  return refused ?? opened;
}

/** A name with an empty password signs in anonymously at most servers, and answers success: it is a wrong one here. */
async function signIn(
  { client }: DirectoryConnection,
  name: string,
  password: string,
): Promise<SourceProblem | undefined> {
  if (password === "") return { problem: "password-wrong" };
  try {
    await client.bind(name, password);
    return undefined;
  } catch (error) {
    return problemIn(error);
  }
}

async function open(access: DirectoryAccess, clock: Clock): Promise<DirectoryConnection | SourceProblem> {
  const { protocol, hostname, port } = new URL(access.address);
  const host = hostname.replace(/^\[|\]$/g, "");
  const isTls = protocol === "ldaps:";
  if (!access.authority && (isTls || access.startTls)) loadSiteAuthorities();
  const signal = clock.timeout(connectMs);
  let socket: Socket = connectPlain({ host, port: Number(port || (isTls ? 636 : 389)) });
  try {
    await happened(socket, "connect", signal);
    socket.setNoDelay(true);
    if (isTls) {
      const secure = connectTls({ ...tlsOptions(access, host), socket });
      socket = secure;
      await happened(secure, "secureConnect", signal);
      const distrusted = judge(secure, access);
      if (distrusted) return closed(socket, distrusted);
    }
    return await clientOn(socket, access, host, !isTls && access.startTls);
  } catch (error) {
    return closed(socket, signal.aborted ? { problem: "silent" } : problemIn(error));
  }
}

const closed = (socket: Socket, problem: SourceProblem): SourceProblem => {
  socket.destroy();
  return problem;
};

/** The client never connects by itself: on a new connection it would read anonymously, and find fewer people. */
async function clientOn(
  socket: Socket,
  access: DirectoryAccess,
  host: string,
  startsTls: boolean,
): Promise<DirectoryConnection | SourceProblem> {
  let isGiven = false;
  let secure: TLSSocket | undefined;
  const client = new Client({
    url: "ldap://directory",
    timeout: answerMs,
    createConnection: () => {
      if (isGiven) throw new Error("Connection closed before the end");
      isGiven = true;
      return socket;
    },
    createSecureConnection: ((options: ConnectionOptions) => {
      secure = connectTls(options);
      return secure;
    }) as typeof connectTls,
  });
  const connection = { client, close: () => void (secure ?? socket).destroy() };
  if (!startsTls) return connection;
  try {
    await client.startTLS(tlsOptions(access, host));
  } catch (error) {
    const { problem, ...more } = problemIn(error);
    return closed(socket, {
      problem: problem === "refused" || problem === "account-refused" ? "no-tls" : problem,
      ...more,
    });
  }
  const distrusted = secure && judge(secure, access);
  return distrusted ? closed(socket, distrusted) : connection;
}

/** The certificate is judged by `judge`, which can then say which one the server showed. */
const tlsOptions = ({ authority }: DirectoryAccess, host: string): ConnectionOptions => ({
  host,
  ...(isIP(host) === 0 ? { servername: host } : {}),
  ...(authority ? { ca: authority } : {}),
  rejectUnauthorized: false,
});

function judge(socket: TLSSocket, { fingerprint }: DirectoryAccess): SourceProblem | undefined {
  const shown = socket.getPeerCertificate().fingerprint256 ?? "";
  if (fingerprint)
    return shown === fingerprint ? undefined : { problem: "certificate-changed", detail: shown };
  if (socket.authorized) return undefined;
  const why = socket.authorizationError as unknown as string | { readonly code?: string };
  return { problem: certificateProblem(typeof why === "string" ? why : (why.code ?? "")), detail: shown };
}

function happened(socket: Socket, event: "connect" | "secureConnect", signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const end = (error?: unknown): void => {
      signal.removeEventListener("abort", end);
      socket.off("error", end).off("close", end).off(event, pass);
      // An error that comes later has no caller to go to, and must not end the process.
      socket.on("error", () => undefined);
      reject(error instanceof Error ? error : new Error("Connection closed before the end"));
    };
    const pass = (): void => {
      signal.removeEventListener("abort", end);
      socket.off("error", end).off("close", end);
      resolve();
    };
    socket.once("error", end).once("close", end).once(event, pass);
    signal.addEventListener("abort", end, { once: true });
  });
}

/** People whom the options mean, as a filter. Throws where an administrator's filter cannot be read. */
export const peopleFilter = ({ filter, preset }: Pick<DirectoryOptions, "filter" | "preset">): Filter =>
  FilterParser.parseString(filter || presetValues[preset].filter);

export type PersonSought = { readonly login: string } | { readonly id: string };

/** Entry of the one person with this login or unchanging id. undefined: there is none, or there are several. */
export async function findPerson(
  { client }: DirectoryConnection,
  options: DirectoryOptions,
  sought: PersonSought,
): Promise<Entry | SourceProblem | undefined> {
  try {
    const { searchEntries } = await client.search(options.base, {
      // A filter made of values cannot be turned into another one by what a user typed.
      filter: new AndFilter({
        filters: [peopleFilter(options), new OrFilter({ filters: equals(options, sought) })],
      }),
      attributes: ["*", ...idAttributes(options)],
      explicitBufferAttributes: ["objectGUID"],
      sizeLimit: 2,
    });
    return searchEntries.length === 1 ? searchEntries[0] : undefined;
  } catch (error) {
    return problemIn(error);
  }
}

const equals = (options: DirectoryOptions, sought: PersonSought): Filter[] =>
  "login" in sought
    ? attributesOf(options, "login").map(
        (attribute) => new EqualityFilter({ attribute, value: sought.login }),
      )
    : idAttributes(options).map(
        (attribute) => new EqualityFilter({ attribute, value: binaryId(attribute, sought.id) }),
      );

/**
 * Says whether the directory knows this person by this password. `password-wrong`: it does not, or has no such person; any other problem is
 * the directory's, and says nothing of the password.
 */
export async function checkPassword(
  options: DirectoryOptions,
  {
    readerPassword,
    password,
    ...sought
  }: PersonSought & { readonly password: string; readonly readerPassword?: string | undefined },
  clock: Clock,
): Promise<Entry | SourceProblem> {
  const reader = await connect(options, readerPassword, clock);
  if (isSourceProblem(reader))
    return reader.problem === "password-wrong" ? { problem: "account-refused" } : reader;
  const entry = await findPerson(reader, options, sought as PersonSought);
  reader.close();
  if (entry === undefined) return { problem: "password-wrong" };
  if (isSourceProblem(entry)) return entry;
  const own = await connect({ ...options, account: entry.dn }, password, clock);
  if (isSourceProblem(own)) return ownSignInProblem(own);
  own.close();
  return entry;
}
