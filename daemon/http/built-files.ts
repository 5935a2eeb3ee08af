// Serves built files whose names hold a hash of what is in them: a browser keeps them for ever, and the box those that pages ask for.
import { readFile } from "node:fs/promises";
import { extname, join } from "node:path";
import type { FastifyInstance } from "fastify";

const types: Readonly<Record<string, string>> = {
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
  ".webp": "image/webp",
  ".woff2": "font/woff2",
};

/** Packed by the build beside the file itself; the smallest first. */
const packings = [
  { encoding: "br", ending: ".br" },
  { encoding: "gzip", ending: ".gz" },
] as const;

const plain = { encoding: "", ending: "" } as const;

/** No folder, and nothing hidden. */
const fileName = /^\w[\w.-]*$/;

/** Serves the files of one folder below `prefix`. `isKept`: in memory, for small files that every page asks for. */
export function addBuiltFiles(
  app: FastifyInstance,
  prefix: string,
  folder: string,
  { isKept = false } = {},
): void {
  const kept = new Map<string, Promise<Buffer | undefined>>();
  const contents = (name: string): Promise<Buffer | undefined> => {
    const read = kept.get(name) ?? readFile(join(folder, name)).catch(() => undefined);
    // Only files that are there: others' names are without number.
    if (isKept) void read.then((bytes) => bytes && kept.set(name, read));
    return read;
  };
  const url = `${prefix}:name`;
  app.route<{ Params: { name: string } }>({
    method: ["GET", "HEAD"],
    url,
    handler: async ({ params: { name }, headers }, reply) => {
      const type = types[extname(name)];
      if (type === undefined || !fileName.test(name)) return reply.callNotFound();
      const taken = takenEncodings(headers["accept-encoding"]);
      for (const { encoding, ending } of [
        ...packings.filter((packing) => taken.has(packing.encoding)),
        plain,
      ]) {
        const bytes = await contents(name + ending);
        if (bytes === undefined) continue;
        if (encoding !== "") reply.header("content-encoding", encoding);
        return reply
          .type(type)
          .header("vary", "accept-encoding")
          .header("cache-control", "public, max-age=31536000, immutable")
          .send(bytes);
      }
      return reply.callNotFound();
    },
  });
}

/** Encodings in an Accept-Encoding header, but those it refuses with `q=0`. */
const takenEncodings = (header: string | string[] = ""): ReadonlySet<string> =>
  new Set(
    String(header)
      .split(",")
      .filter((part) => !/;\s*q=0(\.0*)?\s*$/.test(part))
      .map((part) => part.split(";")[0]?.trim().toLowerCase() ?? ""),
  );
