// Reads the servers, folders and recipients that people type, into the one form in which they are compared.
import { badInput, type Refusal } from "#domain/refusal.ts";

/** Reads a web address without credentials or a query. One without a scheme is HTTPS. */
function parseWebAddress(typed: string): URL | undefined {
  const url = URL.parse(typed.includes("://") ? typed : `https://${typed}`);
  const isPlain =
    url &&
    /^https?:$/.test(url.protocol) &&
    !url.host.includes("*") &&
    url.href === url.origin + url.pathname;
  return isPlain ? url : undefined;
}

export function parseCloudServers(typed: readonly string[]): readonly string[] | Refusal {
  const urls = typed.map(parseWebAddress);
  return urls.every((url): url is URL => url?.pathname === "/")
    ? [...new Set(urls.map(({ origin }) => origin))]
    : badInput("cloudServers", "cloud-servers");
}

export function parseRecipients(typed: readonly string[]): readonly string[] | Refusal {
  const recipients = typed.map((each) => each.toLowerCase().replace(/^@/, ""));
  return recipients.every((each) => /^([\w.+'-]+@)?[a-z0-9-]+(\.[a-z0-9-]+)+$/.test(each))
    ? [...new Set(recipients)]
    : badInput("recipients", "scan-recipients");
}

export const parseWebdavFolder = (typed: string): string | Refusal =>
  parseWebAddress(typed)?.href.replace(/\/?$/, "/") ?? badInput("url", "webdav-folder");

export function parseNextcloudFolder(typed: string): string | Refusal {
  const names = typed
    .split("/")
    .map((name) => name.trim())
    .filter(Boolean);
  return names.length === 0 || names.some((name) => /^\.+$|[\\\p{Cc}\p{Cs}]/u.test(name))
    ? badInput("path", "cloud-path")
    : names.join("/");
}
