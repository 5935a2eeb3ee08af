// Sends a message to a browser through its push service.

import type { Core } from "#core.ts";
import type { PushAddress } from "#domain/reports/push-address.ts";
import { listPushContacts } from "./contact.ts";
import { encryptPushMessage, PushKey } from "./encryption.ts";

export const derivePushKey = ({ secrets }: Pick<Core, "secrets">): PushKey =>
  new PushKey(Buffer.from(secrets.mac("web push"), "base64url"));

/** Sends a request to a push service and returns the HTTP status. */
export type PushSender = (
  endpoint: string,
  headers: Readonly<Record<string, string>>,
  body: Uint8Array,
) => Promise<number>;

/** Time to live of a push message. A user who misses it still sees the message in the portal. */
const ttlSeconds = 3_600;
/** The status with which Apple's service refuses a contact. */
const forbidden = 403;

/** Creates the sender that posts push messages over HTTP. */
export const createPushSender =
  ({ http }: Pick<Core, "http">): PushSender =>
  async (endpoint, headers, body) =>
    (await http.send(endpoint, { method: "POST", headers, body })).status;

export interface PushMessage {
  readonly title: string;
  readonly text: string;
  /** The portal page that the notification opens. */
  readonly page: string;
  /** A browser shows one notification for each tag, so that the small window's own does not double it. */
  readonly tag?: string;
}

/** Sends one push message. Returns `gone` if the browser has unsubscribed. */
export async function sendPush(
  core: Core,
  to: PushAddress,
  message: PushMessage,
  send: PushSender,
): Promise<"sent" | "gone" | "failed"> {
  const { random, clock, settings, log } = core;
  const body = encryptPushMessage(JSON.stringify(message), to, {
    secret: random.bytes(32),
    salt: random.bytes(16),
  });
  const headersFor = (contact: string) => ({
    "content-type": "application/octet-stream",
    "content-encoding": "aes128gcm",
    ttl: String(ttlSeconds),
    authorization: derivePushKey(core).authorization(to.endpoint, contact, clock.now()),
  });
  try {
    let status = forbidden;
    // A domain can look public and still be known only within the site.
    for (const contact of listPushContacts(settings.config))
      if (status === forbidden) status = await send(to.endpoint, headersFor(contact), body);
    if (status === 404 || status === 410) return "gone";
    if (status < 300) return "sent";
    log.info("a push service refused a message", { status });
  } catch (error) {
    log.info("a push service does not answer", { error });
  }
  return "failed";
}
