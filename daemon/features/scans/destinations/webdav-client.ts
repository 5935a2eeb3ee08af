// Writes a file into a WebDAV folder (RFC 4918). It is uploaded under a temporary name and then moved with
// `Overwrite: F`, because some servers, such as rclone's, ignore `If-None-Match` and keep half an upload.
import { Readable } from "node:stream";
import {
  classifyConnectionError,
  formatConnectionFailure,
  isCertificateFailure,
} from "#domain/boxes/connection-failure.ts";
import type { ScanProblem } from "#domain/jobs/scans/scan.ts";
import type { HttpClient, HttpRequest, HttpStream } from "#runtime/outgoing/http-client.ts";
import { basicAuthorization } from "#runtime/outgoing/proxy-routing.ts";
import type { FolderFile, FolderOutcome } from "#runtime/outgoing/smb-client.ts";

export interface WebdavAccess {
  /** The folder, with a slash at its end. */
  readonly url: string;
  readonly login: string;
  readonly password: string;
}

type Answer = Pick<HttpStream, "status" | "headers">;
/** Sends a request about a file of the folder, or with an empty name about the folder. */
type Send = (name: string, request: HttpRequest) => Promise<Answer>;

const timeoutMs = 20_000;
/** The slowest connection for which an upload waits: 400 kbit/s. */
const minBytesPerMs = 50;
/** After so many files of one name, the scan's id takes the number's place: some copiers name all scans alike. */
const maxNumberedFiles = 20;

const problemsByStatus: Readonly<Record<number, ScanProblem>> = {
  401: "cloud-password",
  403: "cloud-denied",
  404: "cloud-missing",
  405: "cloud-missing",
  409: "cloud-missing",
  413: "cloud-full",
  429: "cloud-away",
  502: "cloud-away",
  503: "cloud-away",
  504: "cloud-away",
  507: "cloud-full",
};

const toFailure = (method: string, { status }: Answer): FolderOutcome => ({
  problem: problemsByStatus[status] ?? (status < 400 ? "cloud-missing" : "cloud-failed"),
  response: `${method}: ${status}`,
});

/**
 * Uploads a file and returns the name it got. The folder is created if its parent exists. No file is replaced,
 * and no redirect is followed.
 */
export async function deliverToWebdav(
  http: Pick<HttpClient, "open">,
  { url, login, password }: WebdavAccess,
  file: FolderFile,
  signal?: AbortSignal,
): Promise<FolderOutcome> {
  const authorization = basicAuthorization(login, password);
  const send: Send = async (name, request) => {
    const headers = { ...request.headers, authorization };
    const response = await http.open(url + encodeURIComponent(name), {
      timeoutMs,
      ...request,
      headers,
      signal,
    });
    response.close();
    return response;
  };
  // Nextcloud refuses names that end in `.part`.
  const temporary = `.quoin-${file.id}.tmp`;
  try {
    const unusable = await prepareFolder(send);
    if (unusable) return unusable;
    const outcome =
      (await upload(send, temporary, file)) ?? (await moveToFreeName(send, url, temporary, file));
    if ("problem" in outcome) await send(temporary, { method: "DELETE" }).catch(() => undefined);
    return outcome;
  } catch (error) {
    const failure = classifyConnectionError(error);
    if (!failure) return { problem: "cloud-away", response: String((error as NodeJS.ErrnoException).code) };
    const response = formatConnectionFailure(failure);
    if (failure.problem === "address-blocked") return { problem: "cloud-server", response };
    return { problem: isCertificateFailure(failure) ? "cloud-certificate" : "cloud-away", response };
  }
}

async function prepareFolder(send: Send): Promise<FolderOutcome | undefined> {
  const found = await send("", { method: "PROPFIND", headers: { depth: "0" } });
  if (found.status === 207) return undefined;
  if (found.status !== 404) return toFailure("PROPFIND", found);
  const created = await send("", { method: "MKCOL" });
  return created.status === 201 ? undefined : toFailure("MKCOL", created);
}

async function upload(
  send: Send,
  name: string,
  { bytes, open }: FolderFile,
): Promise<FolderOutcome | undefined> {
  const stream = Readable.from(open(), { objectMode: false });
  const sent = await send(name, {
    method: "PUT",
    headers: { "content-length": String(bytes), "content-type": "application/octet-stream" },
    stream,
    timeoutMs: timeoutMs + Math.ceil(bytes / minBytesPerMs),
  }).finally(() => stream.destroy());
  if (sent.status >= 300) return toFailure("PUT", sent);
  const stored = await send(name, { method: "HEAD" });
  if (stored.status !== 200) return toFailure("HEAD", stored);
  const storedBytes = Number(stored.headers["content-length"] ?? bytes);
  return storedBytes === bytes
    ? undefined
    : { problem: "cloud-failed", response: `${storedBytes} of ${bytes} bytes` };
}

async function moveToFreeName(
  send: Send,
  url: string,
  temporary: string,
  file: FolderFile,
): Promise<FolderOutcome> {
  for (let n = 1; n <= maxNumberedFiles + 1; n++) {
    const name =
      n === 1 ? file.name : file.name.replace(/(\.\w+)?$/, ` (${n > maxNumberedFiles ? file.id : n})$1`);
    // Looking first also protects the files of a server that ignores `Overwrite`.
    if ((await send(name, { method: "HEAD" })).status === 200) continue;
    const moved = await send(temporary, {
      method: "MOVE",
      headers: { destination: url + encodeURIComponent(name), overwrite: "F" },
    });
    if (moved.status === 201 || moved.status === 204) return { name };
    if (moved.status !== 412) return toFailure("MOVE", moved);
  }
  return { problem: "cloud-failed", response: "every name is taken" };
}
