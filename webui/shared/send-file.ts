// Uploads a file with its progress, which fetch does not report.
import { headers, OutOfReach, Problem } from "./api.ts";

/**
 * Uploads a file; `told` hears whole percents.
 * Throws {@link Problem} with the box's own words, {@link OutOfReach} where the line was cut or `request` aborted.
 */
export function sendFile(
  request: XMLHttpRequest,
  to: string,
  body: Blob,
  told: (percent: number) => void,
  more: Readonly<Record<string, string>> = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    request.open("POST", to);
    for (const [header, value] of Object.entries({ ...headers(), ...more }))
      request.setRequestHeader(header, value);
    request.upload.onprogress = ({ loaded, total }) =>
      told(total === 0 ? 0 : Math.floor((100 * loaded) / total));
    request.onerror = request.onabort = () => reject(new OutOfReach("cut"));
    request.onload = () => {
      try {
        const said = JSON.parse(request.responseText);
        if (request.status === 200) resolve(said);
        else reject(new Problem(said));
      } catch (error) {
        reject(error);
      }
    };
    request.send(body);
  });
}
