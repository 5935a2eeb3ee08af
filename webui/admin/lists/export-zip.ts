// Takes the files that Quoin reads back out of a site's export, whose ledger may be too large to upload or unpack.
// The ZIP format is that of APPNOTE 6.3, section 4.3.

const readBack = ["people.csv", "money.json"];
const endLength = 22;
const endSignature = 0x06054b50;
const deflated = 8;

/** Returns no files for any other ZIP file, such as a workbook. */
export async function unpackExport(zip: Blob): Promise<File[]> {
  const read = async (from: number, length: number): Promise<DataView> =>
    new DataView(await zip.slice(from, from + length).arrayBuffer());
  const end = await read(Math.max(0, zip.size - endLength), endLength);
  if (end.byteLength < endLength || end.getUint32(0, true) !== endSignature) return [];
  const directory = await read(end.getUint32(16, true), end.getUint32(12, true));
  const files: File[] = [];
  for (let at = 0; at + 46 <= directory.byteLength;) {
    const [nameLength = 0, extraLength = 0, commentLength = 0] = [28, 30, 32].map((field) =>
      directory.getUint16(at + field, true),
    );
    const name = new TextDecoder().decode(
      directory.buffer.slice(at + 46, at + 46 + nameLength) as ArrayBuffer,
    );
    if (readBack.includes(name)) {
      const headerAt = directory.getUint32(at + 42, true);
      const header = await read(headerAt, 30);
      const from = headerAt + 30 + header.getUint16(26, true) + header.getUint16(28, true);
      const packed = zip.slice(from, from + directory.getUint32(at + 20, true)).stream();
      const isDeflated = directory.getUint16(at + 10, true) === deflated;
      const content = isDeflated ? packed.pipeThrough(new DecompressionStream("deflate-raw")) : packed;
      files.push(new File([await new Response(content).blob()], name));
    }
    at += 46 + nameLength + extraLength + commentLength;
  }
  return files;
}
