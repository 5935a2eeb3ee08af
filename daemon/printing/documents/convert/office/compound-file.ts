// Opens a Compound File ([MS-CFB]), the container of older Office files such as .doc and .xls.
import { type CFileSet, type CFolder, Reader } from "@kenjiuno/msgreader/lib/Reader.js";
import cfb from "cfb";

const listStreams = (folder: CFolder, path = ""): CFileSet[] => [
  ...folder.fileNameSets().map((stream) => ({ ...stream, name: path + stream.name })),
  ...folder.subFolders().flatMap((inner) => listStreams(inner, `${path}${inner.name}/`)),
];

/** A file of another kind has no streams. Everything here throws if the file is damaged. */
export class CompoundFile {
  readonly #streams: CFileSet[] = [];

  constructor(bytes: Uint8Array) {
    const reader = new Reader(new DataView(bytes.buffer, bytes.byteOffset, bytes.length));
    if (bytes.length < 8 || !reader.isMSGFile()) return; // checks only the container's signature
    reader.parse();
    this.#streams = listStreams(reader.rootFolder());
  }

  /** Names of its streams and folders, at any depth. */
  get names(): string[] {
    return this.#streams.flatMap(({ name }) => name.split("/"));
  }

  /** Returns a stream of the document itself, not of an embedded one; empty if there is none of that name. */
  read(name: string): Buffer {
    const stream = this.#streams.find((each) => each.name.toLowerCase() === name.toLowerCase());
    return Buffer.from(stream?.provider() ?? []);
  }

  /** Writes the file anew, with other content in one stream. */
  packWith(name: string, content: Buffer): Uint8Array {
    const file = cfb.utils.cfb_new();
    // `unsafe` skips the slow search for a name, but a new file has a stream at its top.
    for (const { name: path, provider } of this.#streams)
      cfb.utils.cfb_add(file, path, Buffer.from(provider()), { unsafe: path.includes("/") });
    cfb.utils.cfb_add(file, name, content);
    return cfb.write(file, { type: "buffer" });
  }
}
