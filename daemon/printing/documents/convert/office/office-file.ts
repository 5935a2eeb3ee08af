// Opens an office document, whichever container it has.
import { CompoundFile } from "./compound-file.ts";
import { OfficePackage } from "./office-package.ts";

/** Two of `streams`, `parts` and `text` are empty, so a rule need not ask for the format. */
export interface OfficeFile {
  readonly bytes: Uint8Array;
  readonly streams: CompoundFile;
  readonly parts: OfficePackage;
  /** The whole of an RTF or a single XML file. */
  readonly text: string;
}

export function openOfficeFile(bytes: Uint8Array): OfficeFile {
  const [streams, parts] = [new CompoundFile(bytes), new OfficePackage(bytes)];
  const isContainer = streams.names.length > 0 || parts.list().length > 0;
  return { bytes, streams, parts, text: isContainer ? "" : Buffer.from(bytes).toString("latin1") };
}
