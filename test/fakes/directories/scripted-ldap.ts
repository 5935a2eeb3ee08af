// An LDAP server that answers from a script, for what Microsoft's server does and Samba and OpenLDAP do not: empty
// pages (RFC 2696) and attributes in ranges (MS-ADTS 3.1.1.3.1.3.3). It can also fail in the middle of a search.
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { BerReader, BerWriter } from "ldapts";

export type ScriptedEntry = { readonly dn: string } & Readonly<Record<string, string | readonly string[]>>;

export interface LdapScript {
  /** The pages of people. At "close" the connection ends, and at "no-cookie" a page lacks its paging control. */
  pages: readonly (readonly ScriptedEntry[] | "close" | "no-cookie")[];
  groups?: readonly ScriptedEntry[];
  /** The forest's partitions, or the result code with which their search fails. */
  partitions?: readonly ScriptedEntry[] | number;
  /** Maps a bind's name to the Windows error code with which it is refused. */
  refusals?: Readonly<Record<string, string>>;
  /** The server never answers a bind. */
  isMute?: boolean;
  /** The server gives the first range of an attribute and no other. */
  losesRanges?: boolean;
}

export interface ScriptedLdap extends Disposable {
  readonly address: string;
  /** The names of all binds so far. */
  readonly binds: readonly string[];
}

const tags = { bind: 0x60, bound: 0x61, search: 0x63, entry: 0x64, done: 0x65, set: 0x31, controls: 0xa0 };
const pagingControl = "1.2.840.113556.1.4.319";
const invalidCredentials = 49;
/** Active Directory's `MaxValRange`. */
const maxValues = 1_500;

function nest(writer: BerWriter, tag: number | undefined, write: () => void): void {
  writer.startSequence(tag);
  write();
  writer.endSequence();
}

function encode(id: number, write: (writer: BerWriter) => void): Buffer {
  const writer = new BerWriter();
  nest(writer, undefined, () => {
    writer.writeInt(id);
    write(writer);
  });
  return writer.buffer;
}

const encodeResult = (
  id: number,
  tag: number,
  { code = 0, message = "", cookie = undefined as string | undefined },
) =>
  encode(id, (writer) => {
    nest(writer, tag, () => {
      writer.writeEnumeration(code);
      writer.writeStringArray(["", message]);
    });
    if (cookie === undefined) return;
    const value = encode(0, (inner) => inner.writeString(cookie));
    nest(writer, tags.controls, () =>
      nest(writer, undefined, () => {
        writer.writeString(pagingControl);
        writer.writeBuffer(value, 4);
      }),
    );
  });

/** Encodes an entry with the values of each attribute from the index `from` on. */
const encodeEntry = (id: number, { dn, ...attributes }: ScriptedEntry, from = 0): Buffer =>
  encode(id, (writer) =>
    nest(writer, tags.entry, () => {
      writer.writeString(dn);
      nest(writer, undefined, () => {
        for (const [name, given] of Object.entries(attributes)) {
          const rest = [given].flat().slice(from);
          const high = rest.length > maxValues ? from + maxValues - 1 : "*";
          if (rest.length > 0)
            nest(writer, undefined, () => {
              writer.writeString(from === 0 && high === "*" ? name : `${name};range=${from}-${high}`);
              nest(writer, tags.set, () => writer.writeStringArray(rest.slice(0, maxValues)));
            });
        }
      });
    }),
  );

function answerSearch(socket: Socket, id: number, base: string, request: string, script: LdapScript): void {
  const send = (entries: readonly ScriptedEntry[], cookie?: string, from?: number): void =>
    void socket.write(
      Buffer.concat([
        ...entries.map((entry) => encodeEntry(id, entry, from)),
        encodeResult(id, tags.done, { cookie }),
      ]),
    );
  const { pages, groups = [], partitions, losesRanges } = script;
  const from = /;range=(\d+)-/.exec(request)?.[1];
  if (from !== undefined) {
    const all = [...groups, ...pages.flat().filter((each) => typeof each !== "string")];
    return send(losesRanges ? [] : all.filter(({ dn }) => dn === base), undefined, Number(from));
  }
  const root = { dn: "", highestCommittedUSN: "1", configurationNamingContext: "CN=Configuration" };
  if (base === "") return send(partitions === undefined ? [] : [root]);
  if (base.startsWith("CN=Partitions"))
    return typeof partitions === "number"
      ? void socket.write(encodeResult(id, tags.done, { code: partitions }))
      : send(partitions ?? [], "");
  if (request.includes("groupOfNames")) return send(groups, "");
  const at = Number(/cookie (\d+)/.exec(request)?.[1] ?? 0);
  const page = pages[at] ?? [];
  if (page === "close") socket.destroy();
  else if (page === "no-cookie") send([]);
  else send(page, at + 1 < pages.length ? `cookie ${at + 1}` : "");
}

/** Starts the server. It reads `script` anew for each request, which must come in one piece. */
export async function startScriptedLdap(script: LdapScript): Promise<ScriptedLdap> {
  const binds: string[] = [];
  const answer = (socket: Socket, request: Buffer): void => {
    const reader = new BerReader(request);
    reader.readSequence();
    const id = reader.readInt() ?? 0;
    const tag = reader.readSequence();
    if (tag === tags.search)
      answerSearch(socket, id, reader.readString() ?? "", request.toString("latin1"), script);
    if (tag !== tags.bind) return;
    reader.readInt();
    const name = reader.readString() ?? "";
    binds.push(name);
    if (script.isMute) return;
    const data = script.refusals?.[name];
    const message = `80090308: LdapErr: DSID-0C090447, comment: AcceptSecurityContext error, data ${data}, v3839\0`;
    socket.write(
      encodeResult(id, tags.bound, data === undefined ? {} : { code: invalidCredentials, message }),
    );
  };
  const server = createServer((socket) =>
    socket.on("error", () => undefined).on("data", (request: Buffer) => answer(socket, request)),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return { address: `ldap://127.0.0.1:${port}`, binds, [Symbol.dispose]: () => void server.close() };
}
