// Recognises the page that a web filter shows in the place of a server that answers only with data.
import { ConnectionError } from "#domain/boxes/connection-failure.ts";
import { hostAndPortOf } from "./proxy-routing.ts";

interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** The body or its beginning, if it was read. */
  readonly text?: string | undefined;
}

/** Pages with other statuses, such as 404 or 503, commonly come from the server itself. */
const blockStatuses: readonly number[] = [200, 403, 451, 511];
const htmlStart = /^\s*<(!doctype html|html|head|body|title|meta|h1)\b/i;
/** JSON or XML, which some servers label as HTML. */
const dataStart = /^\s*([{[]|<\?xml|<!--|<\w+:|<\w+ xmlns)/;

/** Returns the error for a web page, or a temporary redirect to another host, where `address` should give data. */
export function findBlockPage(
  address: string,
  { status, headers, text = "" }: Answer,
): ConnectionError | undefined {
  const url = new URL(address);
  const isPage =
    htmlStart.test(text) || (/^text\/html/i.test(headers["content-type"] ?? "") && !dataStart.test(text));
  const leadsAway =
    [302, 303, 307].includes(status) &&
    URL.parse(headers["location"] ?? "", url.href)?.hostname !== url.hostname;
  if (!leadsAway && !(isPage && blockStatuses.includes(status))) return undefined;
  return new ConnectionError(
    { problem: "block-page", host: hostAndPortOf(url), detail: `HTTP ${status}` },
    "ERR_BLOCK_PAGE",
  );
}
