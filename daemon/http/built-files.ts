// Serves built files whose names contain a content hash. Browsers cache them forever, and the box can cache
// them in memory.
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

/** The compressed variants that the build writes beside each file, smallest first. */
const compressions = [
  { encoding: "br", ending: ".br" },
  { encoding: "gzip", ending: ".gz" },
] as const;

const uncompressed = { encoding: "", ending: "" } as const;

/** Matches a plain file name, with no directory part and no leading dot. */
const fileNamePattern = /^\w[\w.-]*$/;

/**
 * Serves the files of one folder under `prefix`. `isKept` caches them in memory, for small files that every
 * page loads.
 */
export function addBuiltFiles(
  app: FastifyInstance,
  prefix: string,
  folder: string,
  { isKept = false } = {},
): void {
  const cache = new Map<string, Promise<Buffer | undefined>>();
  const readContents = (name: string): Promise<Buffer | undefined> => {
    const read = cache.get(name) ?? readFile(join(folder, name)).catch(() => undefined);
    // Cache only files that exist, or requests for made-up names would grow the cache without limit.
    if (isKept) void read.then((bytes) => bytes && cache.set(name, read));
    return read;
  };
  const url = `${prefix}:name`;
  app.route<{ Params: { name: string } }>({
    method: ["GET", "HEAD"],
    url,
    handler: async ({ params: { name }, headers }, reply) => {
      const type = types[extname(name)];
      if (type === undefined || !fileNamePattern.test(name)) return reply.callNotFound();
      const accepted = parseAcceptedEncodings(headers["accept-encoding"]);
      for (const { encoding, ending } of [
        ...compressions.filter((compression) => accepted.has(compression.encoding)),
        uncompressed,
      ]) {
        const bytes = await readContents(name + ending);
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

/** Parses the encodings of an Accept-Encoding header, leaving out those with `q=0`. */
const parseAcceptedEncodings = (header: string | string[] = ""): ReadonlySet<string> =>
  new Set(
    String(header)
      .split(",")
      .filter((part) => !/;\s*q=0(\.0*)?\s*$/.test(part))
      .map((part) => part.split(";")[0]?.trim().toLowerCase() ?? ""),
  );
