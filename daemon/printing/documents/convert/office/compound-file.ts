// Opens a Compound File ([MS-CFB]), the container of older Office files such as .doc and .xls.
import { type CFolder, Reader } from "@kenjiuno/msgreader/lib/Reader.js";

export interface CompoundFile {
  /** Names of its streams and folders, at any depth. */
  readonly names: readonly string[];
  /** Returns a stream of the document itself, not of an embedded one; empty if there is none of that name. */
  read(name: string): Buffer;
}

const listNames = (folder: CFolder): string[] => [
  folder.name,
  ...folder.fileNames(),
  ...folder.subFolders().flatMap(listNames),
];

/** A file of another kind has no names and no streams. This and `read` throw if the file is damaged. */
export function openCompoundFile(bytes: Uint8Array): CompoundFile {
  const reader = new Reader(new DataView(bytes.buffer, bytes.byteOffset, bytes.length));
  // This checks only the container's signature.
  if (bytes.length < 8 || !reader.isMSGFile()) return { names: [], read: () => Buffer.alloc(0) };
  reader.parse();
  const root = reader.rootFolder();
  const find = (name: string) =>
    root.fileNameSets().find((stream) => stream.name.toLowerCase() === name.toLowerCase());
  return { names: listNames(root), read: (name) => Buffer.from(find(name)?.provider() ?? []) };
}
