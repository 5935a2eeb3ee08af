// Nextcloud: sign-in by its Login Flow v2, which gives a password for this box alone; files by WebDAV (RFC 4918).
import { z } from "zod";
import { defined } from "../../../domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { type HttpRequest, type HttpStream, readText } from "../../../runtime/outgoing/http-client.ts";
import { elementsNamed, readXml } from "../../../runtime/xml.ts";
import type { CloudClient } from "./cloud-client.ts";
import type { CloudFile, CloudStorage, OpenAccess } from "./storage.ts";

/** Answers about a sign-in are a few hundred bytes. */
const longestAnswer = 64 * 1024;
/** More than a person looks through on a phone. */
export const mostFiles = 2_000;
/** So many files with long names; the answer about a larger folder is not read to its end. */
const longestList = 2 * 1024 * 1024;

const begun = z.object({
  poll: z.object({ token: z.string().max(1000), endpoint: z.url() }),
  login: z.url({ protocol: /^https?$/ }),
});
const granted = z.object({ loginName: z.string().min(1).max(500), appPassword: z.string().min(1).max(500) });
const person = z.object({ ocs: z.object({ data: z.object({ id: z.string().min(1).max(500) }) }) });

const askedFor = `<?xml version="1.0"?>
<d:propfind xmlns:d="DAV:"><d:prop><d:resourcetype/><d:getcontentlength/></d:prop></d:propfind>`;

const silent = refuse("cloud-silent");
const form = { "content-type": "application/x-www-form-urlencoded" };
const ocs = { "ocs-apirequest": "true", accept: "application/json" };

/** Creates the storage for Nextcloud, whose requests go through `client`. */
export function nextcloud(client: CloudClient): CloudStorage {
  const asPerson = async (
    { address, login, secret }: OpenAccess,
    path: string,
    request: HttpRequest,
  ): Promise<HttpStream | Refusal> => {
    const authorization = `Basic ${Buffer.from(`${login}:${secret}`).toString("base64")}`;
    const answer = await client(`${address}${path}`, {
      ...request,
      headers: { ...request.headers, authorization },
    });
    if (isRefusal(answer) || answer.status < 300) return answer;
    answer.close();
    if (answer.status === 401) return refuse("cloud-access-ended");
    return answer.status === 404 ? refuse("cloud-file-missing") : silent;
  };

  return {
    kind: "nextcloud",

    begin: async (address) => {
      const answer = await client(`${address}/index.php/login/v2`, { method: "POST" });
      const flow = isRefusal(answer) ? answer : await read(answer, begun);
      if (isRefusal(flow)) return flow;
      // The name that the cloud has for itself may be known only outside.
      const { pathname } = new URL(flow.poll.endpoint);
      return { page: flow.login, state: JSON.stringify({ token: flow.poll.token, pathname }) };
    },

    finish: async (address, state) => {
      const { token, pathname } = JSON.parse(state) as { token: string; pathname: string };
      const body = new URLSearchParams({ token }).toString();
      const answer = await client(new URL(pathname, address).href, { method: "POST", headers: form, body });
      if (isRefusal(answer)) return answer;
      if (answer.status === 404) return void answer.close();
      const given = await read(answer, granted);
      if (isRefusal(given)) return given;
      const access = { address, login: given.loginName, account: "", secret: given.appPassword };
      const who = await asPerson(access, "/ocs/v2.php/cloud/user?format=json", {
        method: "GET",
        headers: ocs,
      });
      const known = isRefusal(who) ? who : await read(who, person);
      return isRefusal(known) ? known : { ...access, account: known.ocs.data.id };
    },

    list: async (access, path) => {
      const answer = await asPerson(access, fileOf(access, path), {
        method: "PROPFIND",
        headers: { depth: "1" },
        body: askedFor,
      });
      if (isRefusal(answer)) return answer;
      const text = await readText(answer, longestList).catch(() => "");
      const files = text === undefined ? undefined : filesIn(text);
      if (files === undefined || (!isRefusal(files) && files.length > mostFiles))
        return refuse("cloud-folder-too-large", { n: mostFiles });
      return files;
    },

    read: async (access, path) => {
      const answer = await asPerson(access, fileOf(access, path), { method: "GET" });
      if (isRefusal(answer)) return answer;
      return { type: answer.headers["content-type"] ?? "", document: answer.body, close: answer.close };
    },

    end: async (access) => {
      const answer = await asPerson(access, "/ocs/v2.php/core/apppassword", {
        method: "DELETE",
        headers: ocs,
      });
      if (isRefusal(answer)) return answer.refused === "cloud-access-ended" ? undefined : answer;
      answer.close();
      return undefined;
    },
  };
}

const fileOf = ({ account }: OpenAccess, path: readonly string[]): string =>
  ["/remote.php/dav/files", account, ...path]
    .map((part, place) => (place === 0 ? part : encodeURIComponent(part)))
    .join("/");

async function read<T>(answer: HttpStream, shape: z.ZodType<T>): Promise<T | Refusal> {
  const text =
    answer.status === 200 ? await readText(answer, longestAnswer).catch(() => undefined) : undefined;
  answer.close();
  try {
    return shape.parse(JSON.parse(text ?? ""));
  } catch {
    return silent;
  }
}

/** The answer names the folder itself as well: its address is shorter than those of what it holds. */
function filesIn(text: string): readonly CloudFile[] | Refusal {
  const root = readXml(text);
  if (root?.name !== "multistatus") return silent;
  const found = [...elementsNamed(root, "response")].map((response) => {
    const [href] = elementsNamed(response, "href");
    const [size] = elementsNamed(response, "getcontentlength");
    const [folder] = elementsNamed(response, "collection");
    return {
      parts: partsOf(href?.text ?? ""),
      isFolder: folder !== undefined,
      bytes: folder ? undefined : size && Number(size.text),
    };
  });
  const own = Math.min(...found.map(({ parts }) => parts.length));
  return found.flatMap(({ parts, isFolder, bytes }) =>
    parts.length > own ? [{ name: parts.at(-1) ?? "", isFolder, ...defined({ bytes }) }] : [],
  );
}

/** Empty: no address. */
function partsOf(href: string): readonly string[] {
  try {
    return new URL(href.trim(), "http://cloud").pathname.split("/").filter(Boolean).map(decodeURIComponent);
  } catch {
    return [];
  }
}
