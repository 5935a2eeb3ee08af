// Makes the browser download a CSV text or a blob as a file.
export const downloadCsv = (name: string, text: string): void =>
  downloadBlob(name, new Blob([text], { type: "text/csv;charset=utf-8" }));

import { apiHeaders, readApiResponse, UnreachableError } from "./api.ts";
import { withProof } from "./sign-in/reauthentication.ts";

/** Makes the browser download `content` under a file name. */
export function downloadBlob(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}

/**
 * Fetches a whole file from the API, with the name that the box gives it. With `body`, the request is a POST.
 * Throws if the box refuses or the connection breaks.
 */
export const fetchFile = (url: string, body?: object): Promise<{ name: string; content: Blob }> =>
  withProof(async () => {
    const throwUnreachable = (cause: unknown): never => {
      throw new UnreachableError("no answer", { cause });
    };
    const post = { method: "POST", headers: { ...apiHeaders(), "content-type": "application/json" } };
    const request = body ? { ...post, body: JSON.stringify(body) } : { headers: apiHeaders() };
    const response = await fetch(url, request).catch(throwUnreachable);
    if (!response.ok) await readApiResponse(response);
    const disposition = response.headers.get("content-disposition") ?? "";
    const [, plain = "", encoded] = /filename="([^"]*)"(?:; filename\*=UTF-8''(.*))?/.exec(disposition) ?? [];
    const name = encoded === undefined ? plain : decodeURIComponent(encoded);
    return { name, content: await response.blob().catch(throwUnreachable) };
  });
