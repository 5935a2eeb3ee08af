// The Nextcloud adapter. Users sign in with Login Flow v2, which yields an app password for this box; files
// are read over WebDAV (RFC 4918).
import { z } from "zod";
import { defined } from "#domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { parseLimitedJson } from "#runtime/formats/json-limits.ts";
import { elementsNamed, readXml } from "#runtime/formats/xml.ts";
import { type HttpRequest, type HttpStream, readText } from "#runtime/outgoing/http-client.ts";
import type { CloudClient } from "./cloud-client.ts";
import type { CloudCredentials, CloudFile, CloudStorage } from "./storage.ts";

/** Size limit for sign-in responses, which are normally a few hundred bytes. */
const maxResponseBytes = 64 * 1024;
/** The most entries listed per folder, more than anyone browses on a phone. */
export const maxCloudFiles = 2_000;
/**
 * Size limit for a folder listing: enough for `maxCloudFiles` long names. Larger responses are not read to
 * the end.
 */
const maxListingBytes = 2 * 1024 * 1024;

const loginFlowSchema = z.object({
  poll: z.object({ token: z.string().max(1000), endpoint: z.url() }),
  login: z.url({ protocol: /^https?$/ }),
});
const appPasswordSchema = z.object({
  loginName: z.string().min(1).max(500),
  appPassword: z.string().min(1).max(500),
});
const userSchema = z.object({ ocs: z.object({ data: z.object({ id: z.string().min(1).max(500) }) }) });

const propfindBody = `<?xml version="1.0"?>
<d:propfind xmlns:d="DAV:"><d:prop><d:resourcetype/><d:getcontentlength/></d:prop></d:propfind>`;

const noResponseRefusal = refuse("cloud-silent");
const formHeaders = { "content-type": "application/x-www-form-urlencoded" };
const ocsHeaders = { "ocs-apirequest": "true", accept: "application/json" };

/** Creates the storage for Nextcloud, whose requests go through `client`. */
export function createNextcloudStorage(client: CloudClient): CloudStorage {
  const requestAsUser = async (
    { address, login, secret }: CloudCredentials,
    path: string,
    request: HttpRequest,
  ): Promise<HttpStream | Refusal> => {
    const authorization = `Basic ${Buffer.from(`${login}:${secret}`).toString("base64")}`;
    const response = await client(`${address}${path}`, {
      ...request,
      headers: { ...request.headers, authorization },
    });
    if (isRefusal(response) || response.status < 300) return response;
    response.close();
    if (response.status === 401) return refuse("cloud-access-ended");
    return response.status === 404 ? refuse("cloud-file-missing") : noResponseRefusal;
  };

  return {
    kind: "nextcloud",

    begin: async (address) => {
      const response = await client(`${address}/index.php/login/v2`, { method: "POST" });
      const flow = isRefusal(response) ? response : await readJson(response, loginFlowSchema);
      if (isRefusal(flow)) return flow;
      // Keep only the path, because the host name that Nextcloud reports may not resolve from inside the
      // network.
      const { pathname } = new URL(flow.poll.endpoint);
      return { page: flow.login, state: JSON.stringify({ token: flow.poll.token, pathname }) };
    },

    finish: async (address, state) => {
      const { token, pathname } = JSON.parse(state) as { token: string; pathname: string };
      const body = new URLSearchParams({ token }).toString();
      const response = await client(new URL(pathname, address).href, {
        method: "POST",
        headers: formHeaders,
        body,
      });
      if (isRefusal(response)) return response;
      if (response.status === 404) return void response.close();
      const credentials = await readJson(response, appPasswordSchema);
      if (isRefusal(credentials)) return credentials;
      const access = { address, login: credentials.loginName, account: "", secret: credentials.appPassword };
      const userResponse = await requestAsUser(access, "/ocs/v2.php/cloud/user?format=json", {
        method: "GET",
        headers: ocsHeaders,
      });
      const userInfo = isRefusal(userResponse) ? userResponse : await readJson(userResponse, userSchema);
      return isRefusal(userInfo) ? userInfo : { ...access, account: userInfo.ocs.data.id };
    },

    list: async (access, path) => {
      const response = await requestAsUser(access, davPathOf(access, path), {
        method: "PROPFIND",
        headers: { depth: "1" },
        body: propfindBody,
      });
      if (isRefusal(response)) return response;
      const text = await readText(response, maxListingBytes).catch(() => "");
      const files = text === undefined ? undefined : parseListing(text);
      if (files === undefined || (!isRefusal(files) && files.length > maxCloudFiles))
        return refuse("cloud-folder-too-large", { n: maxCloudFiles });
      return files;
    },

    read: async (access, path) => {
      const response = await requestAsUser(access, davPathOf(access, path), { method: "GET" });
      if (isRefusal(response)) return response;
      return { type: response.headers["content-type"] ?? "", document: response.body, close: response.close };
    },

    end: async (access) => {
      const response = await requestAsUser(access, "/ocs/v2.php/core/apppassword", {
        method: "DELETE",
        headers: ocsHeaders,
      });
      if (isRefusal(response)) return response.refused === "cloud-access-ended" ? undefined : response;
      response.close();
      return undefined;
    },
  };
}

const davPathOf = ({ account }: CloudCredentials, path: readonly string[]): string =>
  ["/remote.php/dav/files", account, ...path]
    .map((part, place) => (place === 0 ? part : encodeURIComponent(part)))
    .join("/");

async function readJson<T>(response: HttpStream, schema: z.ZodType<T>): Promise<T | Refusal> {
  const text =
    response.status === 200 ? await readText(response, maxResponseBytes).catch(() => undefined) : undefined;
  response.close();
  try {
    return schema.parse(parseLimitedJson(text ?? ""));
  } catch {
    return noResponseRefusal;
  }
}

/**
 * Parses a WebDAV PROPFIND response into a folder's files. The response also lists the folder itself, which
 * is recognised as the entry with the shortest path.
 */
function parseListing(text: string): readonly CloudFile[] | Refusal {
  const root = readXml(text);
  if (root?.name !== "multistatus") return noResponseRefusal;
  const found = [...elementsNamed(root, "response")].map((response) => {
    const [href] = elementsNamed(response, "href");
    const [size] = elementsNamed(response, "getcontentlength");
    const [folder] = elementsNamed(response, "collection");
    return {
      parts: splitHref(href?.text ?? ""),
      isFolder: folder !== undefined,
      bytes: folder ? undefined : size && Number(size.text),
    };
  });
  const folderDepth = Math.min(...found.map(({ parts }) => parts.length));
  return found.flatMap(({ parts, isFolder, bytes }) =>
    parts.length > folderDepth ? [{ name: parts.at(-1) ?? "", isFolder, ...defined({ bytes }) }] : [],
  );
}

/** Splits an href into decoded path segments. Returns none if it is not a valid URL. */
function splitHref(href: string): readonly string[] {
  try {
    return new URL(href.trim(), "http://cloud").pathname.split("/").filter(Boolean).map(decodeURIComponent);
  } catch {
    return [];
  }
}
