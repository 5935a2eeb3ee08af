// A small IPP client for tests: it sends one request over node:http with our own codec, from any loopback
// address.

import { request as plainRequest } from "node:http";
import { request as secureRequest } from "node:https";
import { defined } from "#domain/defined.ts";
import { createIppServer, type IppServerOptions } from "#ipp/server/server.ts";
import { attribute, charsetAndLanguage, groupsOf, nameValue, numberOf, uri } from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { type Attribute, type Group, type Message, tags } from "#ipp-protocol/message.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { testStart } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";

export interface IppRequest {
  readonly code: number;
  readonly printer?: string;
  /** Operation attributes that follow charset, language and printer-uri. */
  readonly operation?: readonly Attribute[];
  readonly job?: readonly Attribute[];
  readonly user?: string;
  readonly document?: Uint8Array | readonly Uint8Array[];
  readonly headers?: Record<string, string>;
  readonly path?: string;
  /** Source address, 127.0.0.x. */
  readonly from?: string;
  readonly secure?: boolean;
  readonly version?: readonly [number, number];
  readonly language?: string;
}

export interface IppAnswer {
  readonly http: number;
  readonly headers: Record<string, string | string[] | undefined>;
  readonly status: number;
  readonly message: Message;
  readonly jobs: readonly Group[];
  readonly unsupported: readonly string[];
}

export const buildIppRequest = ({
  code,
  printer = "/ipp/print",
  operation = [],
  job,
  user = "ann",
  version = [2, 0],
  language = "en",
}: IppRequest): Message => ({
  version,
  code,
  requestId: 4711,
  groups: [
    {
      tag: tags.operation,
      attributes: [
        ...charsetAndLanguage(language),
        ...(printer === "" ? [] : [uri("printer-uri", `ipp://localhost${printer}`)]),
        ...(user === "" ? [] : [nameValue("requesting-user-name", user)]),
        ...operation,
      ],
    },
    ...(job ? [{ tag: tags.job, attributes: job }] : []),
  ],
});

export async function sendIpp(port: number, ippRequest: IppRequest): Promise<IppAnswer> {
  const document =
    ippRequest.document === undefined
      ? []
      : ippRequest.document instanceof Uint8Array
        ? [ippRequest.document]
        : ippRequest.document;
  const chunks = [encode(buildIppRequest(ippRequest)), ...document];
  const { http, headers, body } = await post(port, ippRequest, chunks);
  if (http !== 200)
    return {
      http,
      headers,
      status: -1,
      message: { version: [0, 0], code: 0, requestId: 0, groups: [] },
      jobs: [],
      unsupported: [],
    };
  const { message } = decode(body);
  return {
    http,
    headers,
    status: message.code,
    message,
    jobs: groupsOf(message, tags.job),
    unsupported: groupsOf(message, tags.unsupported).flatMap((group) =>
      group.attributes.map((each) => each.name),
    ),
  };
}

export function post(
  port: number,
  { headers, path = "/ipp/print", from, secure }: Pick<IppRequest, "headers" | "path" | "from" | "secure">,
  chunks: readonly Uint8Array[],
): Promise<{ http: number; headers: IppAnswer["headers"]; body: Uint8Array }> {
  return new Promise((resolve, reject) => {
    const options = {
      host: "127.0.0.1",
      port,
      path,
      method: "POST",
      headers: { "content-type": "application/ipp", ...headers },
      ...defined({ localAddress: from }),
      rejectUnauthorized: false,
      agent: false as const,
    };
    const request = (secure ? secureRequest : plainRequest)(options, (response) => {
      const parts: Uint8Array[] = [];
      response.on("data", (part: Uint8Array) => parts.push(part));
      response.on("end", () =>
        resolve({ http: response.statusCode ?? 0, headers: response.headers, body: Buffer.concat(parts) }),
      );
      response.on("error", reject);
    });
    request.on("error", reject);
    for (const chunk of chunks) request.write(chunk);
    request.end();
  });
}

/** Starts an IPP server for the service and returns its port. The server stops when the test ends. */
export async function startIppServer(
  service: MemoryService,
  parts: Partial<IppServerOptions> = {},
  context?: { after(end: () => Promise<void>): void },
): Promise<number> {
  // Drop errors that an earlier test file in this process may have caused on purpose.
  loggedErrors.length = 0;
  const log = createLog({ level: "error", sink: { write: (line) => void loggedErrors.push(line) } });
  // Timers are real, and the date is the service's.
  const clock = { ...systemClock, now: () => testStart };
  const server = createIppServer({ service, clock, log, ...parts });
  const { port } = await server.listen("0.0.0.0", 0);
  context?.after(() => server.close());
  return port;
}

/** Errors logged since the latest server started. */
export const loggedErrors: string[] = [];

export const jobIdOf = (response: IppAnswer): number => numberOf(response.jobs[0], "job-id") ?? 0;
export const integerValue = (name: string, value: number): Attribute => attribute(name, tags.integer, value);
export const attributeNames = (group: Group | undefined): readonly string[] =>
  (group?.attributes ?? []).map((each) => each.name);
export { MemoryService };

export const pdf = Buffer.from("%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF\n");
