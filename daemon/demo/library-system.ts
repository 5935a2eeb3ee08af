// A library system that speaks SIP2. It shares no code with the box, and follows two servers:
// - Evergreen's SIPServer at 0483b04: `SIPServer.pm` (raw_transport), `Sip.pm`, `Sip/MsgType.pm`, `Sip/Checksum.pm`
//   and the sample patrons of `ILS/Patron.pm`;
// - Koha: `C4/SIP/Sip.pm`, `C4/SIP/Sip/MsgType.pm` and `C4/SIP/ILS/Patron.pm`.

import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { createServer as createTlsServer, type TlsOptions } from "node:tls";
import { sumAll } from "#domain/sum.ts";

export interface FakePatron {
  barcode: string;
  name: string;
  pin?: string;
  category?: string;
  /** Up to 14 flags, each `Y` or a blank. */
  flags?: string;
  /** Koha also finds a patron by this, and answers with the barcode. */
  userId?: string;
  /** Only SIPServer sends these two. */
  expires?: string;
  internalId?: string;
}

interface Behaviour {
  readonly dialect: "sipserver" | "koha";
  readonly patrons: FakePatron[];
  encoding?: "utf8" | "latin1";
  /** Changes an answer about a patron before its checksum is added. */
  rewrite?: ((answer: string) => string) | undefined;
  /** Takes over the sending of an answer about a patron. */
  send?: ((socket: Socket, bytes: Buffer) => void) | undefined;
}

export interface FakeLibrary extends Behaviour {
  readonly url: string;
  readonly requests: string[];
  close(): Promise<void>;
}

export const sipAccount = { institution: "MAIN", user: "printing", password: "0123 shelf" };
const stamp = "20260105    101500";

export async function startLibrarySystem(behaviour: Behaviour, tls?: TlsOptions): Promise<FakeLibrary> {
  const sockets = new Set<Socket>();
  const accept = (socket: Socket): void => serve(library, socket);
  const server = tls ? createTlsServer(tls, accept) : createServer(accept);
  server.on("connection", (socket: Socket) => sockets.add(socket));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const library: FakeLibrary = {
    ...behaviour,
    url: `${tls ? "sip2s://localhost" : "sip2://127.0.0.1"}:${(server.address() as AddressInfo).port}`,
    requests: [],
    async close() {
      for (const socket of sockets) socket.destroy();
      await new Promise((closed) => server.close(closed));
    },
  };
  return library;
}

/** Of a repeated field, the first counts. */
const readField = (fields: string, id: string): string | undefined =>
  fields
    .split("|")
    .find((each) => each.startsWith(id))
    ?.slice(2);

const field = (id: string, value: string | undefined): string =>
  value === undefined ? "" : `${id}${value.replaceAll("|", "&#124;")}|`;

function serve(library: FakeLibrary, socket: Socket): void {
  let isSignedIn = false;
  let rest = "";
  const handle = (line: string): unknown => {
    library.requests.push(line);
    const [, message = line, sequence, sum] = /^(.*)AY(.)AZ(.{4})$/s.exec(line) ?? [];
    if (sum && (sumAll(Buffer.from(line.slice(0, -4))) + Number.parseInt(sum, 16)) % 0x10000 !== 0)
      return socket.write("96AZFEF6\r");
    const frame = (answer: string): Buffer => frameAnswer(library, answer, sequence);
    if (message.startsWith("9300")) {
      const [user, password] = ["CN", "CO"].map((id) => readField(message.slice(4), id));
      isSignedIn = user === sipAccount.user && password === sipAccount.password;
      return socket.write(frame(isSignedIn ? "941" : "940"));
    }
    if (isSignedIn && message.startsWith("99"))
      return socket.write(frame(`98YYYNNN600003${stamp}2.00AO${sipAccount.institution}|BXYYYYYYYYYNYYYYYY|`));
    if (!isSignedIn || !message.startsWith("63")) return socket.end();
    const answer = describePatron(library, message.slice(33));
    const bytes = frame(library.rewrite?.(answer) ?? answer);
    return library.send ? library.send(socket, bytes) : socket.write(bytes);
  };
  socket.on("error", () => socket.destroy());
  socket.setEncoding("utf8").on("data", (text: string) => {
    const lines = (rest + text).split("\r");
    rest = lines.pop() ?? "";
    for (const line of lines) handle(line);
  });
}

/** SIPServer decomposes accents and ends a line with CR. Koha ends it with CR and LF. */
function frameAnswer({ dialect, encoding }: Behaviour, answer: string, sequence: string | undefined): Buffer {
  const text = dialect === "koha" ? answer : answer.normalize("NFD");
  const body = Buffer.from(sequence ? `${text}AY${sequence}AZ` : text, encoding);
  const sum = sequence ? (-sumAll(body) & 0xffff).toString(16).toUpperCase().padStart(4, "0") : "";
  return Buffer.concat([body, Buffer.from(sum + (dialect === "koha" ? "\r\n" : "\r"))]);
}

function describePatron({ dialect, patrons }: Behaviour, fields: string): string {
  const [asked, pin] = ["AA", "AD"].map((id) => readField(fields, id));
  const isKoha = dialect === "koha";
  const patron = patrons.find(({ barcode, userId }) => barcode === asked || (isKoha && userId === asked));
  const head = (flags = ""): string =>
    `64${flags.padEnd(14)}000${stamp}${"0000".repeat(6)}AO${sipAccount.institution}|`;
  if (!patron) return `${head("YYYY")}${field("AA", asked)}AE|BLN|`;
  // For a patron without a PIN, Koha takes the empty one, and SIPServer's sample takes any.
  const isRight = patron.pin === undefined ? !isKoha || pin === "" : pin === patron.pin;
  const verdict = `BLY|${pin === undefined ? "" : field("CQ", isRight ? "Y" : "N")}`;
  const details = "BV2.50|BD12 Mill Lane|BEreader@home.example|BF555 0199|";
  return [
    head(patron.flags),
    field("AA", patron.barcode),
    field("AE", patron.name),
    isKoha ? verdict + details : details + verdict + field("PA", patron.expires),
    "PB19640925|",
    field("PC", patron.category),
    "PIY|",
    isKoha ? "AFGreetings from Koha. |" : field("XI", patron.internalId),
  ].join("");
}
