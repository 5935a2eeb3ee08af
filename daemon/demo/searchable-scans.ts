// Searchable scans in the demo: a scanned letter to recognise, and a WebDAV folder on loopback to deliver it to.
import { execFile } from "node:child_process";
import { createWriteStream } from "node:fs";
import { link, mkdir, rm, stat } from "node:fs/promises";
import { createServer, type IncomingMessage } from "node:http";
import { basename, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import { toPdfString, writeSimplePdf } from "#printing/documents/plain-pdf.ts";
import { listenOnLoopback } from "./sinks.ts";

const drawLines = (...lines: readonly string[]): string =>
  `BT /F 16 Tf 28 TL 70 760 Td ${lines.map((line) => `${toPdfString(line)} '`).join(" ")} ET`;

/** Returns pictures of a page, its blank back and a page upside down; without Ghostscript, the pages as text. */
export async function scanLetter(): Promise<Uint8Array> {
  const letter = writeSimplePdf([
    drawLines("Autorisation de sortie", "La classe visitera le planétarium mardi prochain."),
    "",
    `-1 0 0 -1 595 842 cm ${drawLines("Le départ aura lieu devant le lycée, à huit heures.", "Merci de rendre cette feuille signée par les parents.")}`,
  ]);
  const scanning = promisify(execFile)("gs", ["-q", "-sDEVICE=pdfimage8", "-r200", "-o", "-", "-"], {
    encoding: "buffer",
  });
  scanning.child.stdin?.on("error", () => undefined).end(letter);
  return scanning.then(
    ({ stdout }) => stdout,
    () => letter,
  );
}

/** Serves one folder with as much of WebDAV as a delivery needs. Any password opens it, and nothing is read. */
export async function startDemoCloud(folder: string): Promise<{ readonly origin: string } & Disposable> {
  await mkdir(folder);
  const fileAt = (address: unknown): string => join(folder, basename(decodeURIComponent(String(address))));
  const answer = async (request: IncomingMessage): Promise<readonly [status: number, bytes?: number]> => {
    const file = fileAt(request.url);
    switch (request.method) {
      case "PROPFIND":
        return [207];
      case "HEAD":
        return [200, (await stat(file)).size];
      case "PUT":
        await pipeline(request, createWriteStream(file));
        return [201];
      case "MOVE":
        await link(file, fileAt(request.headers["destination"]));
        await rm(file);
        return [201];
      default:
        return [405];
    }
  };
  const server = createServer((request, response) => {
    answer(request).then(
      ([status, bytes = 0]) => response.writeHead(status, { "content-length": bytes }).end(),
      () => response.writeHead(404).end(),
    );
  });
  return {
    origin: `http://127.0.0.1:${await listenOnLoopback(server)}`,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
