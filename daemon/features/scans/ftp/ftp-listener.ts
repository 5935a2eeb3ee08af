// An FTP server (RFC 959) that receives scans from configured scanners, each in its own virtual folder.
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import type { Listen } from "#config/index.ts";
import type { ScannerName } from "#domain/ids.ts";
import { ConnectionLimiter } from "#runtime/network/connection-limiter.ts";
import { FtpFolder, type FtpFolderParts } from "./ftp-folder.ts";
import { FtpSession, type FtpSessionParts } from "./ftp-session.ts";

export type FtpListenerParts = Omit<FtpSessionParts, "folderOf"> & FtpFolderParts;

export interface FtpListener {
  readonly port: number;
  close(): Promise<void>;
}

const maxClients = 40;

export async function startFtpListener(
  { host, port }: Listen,
  parts: FtpListenerParts,
): Promise<FtpListener> {
  const sessions = new Set<FtpSession>();
  const folders = new Map<ScannerName, FtpFolder>();
  const folderOf = (scanner: ScannerName): FtpFolder => {
    const folder = folders.get(scanner) ?? new FtpFolder(scanner, parts);
    folders.set(scanner, folder);
    return folder;
  };
  const limiter = new ConnectionLimiter(maxClients / 2);
  const server = createServer((socket) => {
    limiter.admit(socket);
    if (socket.destroyed) return;
    const session = new FtpSession(socket, { ...parts, folderOf });
    sessions.add(session);
    void session.ended.then(() => sessions.delete(session));
    void session.greet().catch((error: unknown) => {
      parts.log.error("an FTP connection failed", { error });
      session.abort();
    });
  });
  server.maxConnections = maxClients;
  server.listen(port, host);
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    close: async () => {
      const closed = once(server, "close");
      server.close();
      for (const session of sessions) session.abort();
      await Promise.all([closed, ...[...sessions].map(({ ended }) => ended)]);
      for (const folder of folders.values()) folder.close();
    },
  };
}
