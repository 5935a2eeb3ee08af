// Uploads a file with XMLHttpRequest, because fetch does not report upload progress.
import { apiHeaders, newIdempotencyKey, Problem, UnreachableError } from "./api.ts";
import { withProof } from "./sign-in/reauthentication.ts";

/**
 * Uploads a file, calling `onProgress` with whole percents. Throws {@link Problem} if the box refuses, and
 * {@link UnreachableError} if the connection breaks or `request` is aborted.
 */
export function sendFile(
  request: XMLHttpRequest,
  url: string,
  body: Blob,
  onProgress: (percent: number) => void,
  extraHeaders: Readonly<Record<string, string>> = {},
): Promise<unknown> {
  const send = () =>
    new Promise((resolve, reject) => {
      request.open("POST", url);
      const headers = { ...apiHeaders(), "idempotency-key": newIdempotencyKey(), ...extraHeaders };
      for (const [header, value] of Object.entries(headers)) request.setRequestHeader(header, value);
      request.upload.onprogress = ({ loaded, total }) =>
        onProgress(total === 0 ? 0 : Math.floor((100 * loaded) / total));
      request.onerror = request.onabort = () => reject(new UnreachableError("cut"));
      request.onload = () => {
        try {
          const response = JSON.parse(request.responseText);
          if (request.status === 200) resolve(response);
          else reject(new Problem(response));
        } catch (error) {
          reject(error);
        }
      };
      request.send(body);
    });
  return withProof(send);
}
