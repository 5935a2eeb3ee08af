// Sends a message to a browser through its push service.
import type { PushAddress } from "../../../domain/push-address.ts";
import { encrypted, PushKey } from "./encryption.ts";
import type { Core } from "../../../core.ts";

export const keyOf = ({ secrets }: Pick<Core, "secrets">): PushKey =>
  new PushKey(Buffer.from(secrets.mac("web push"), "base64url"));

/** Sends a request to a push service; answers its HTTP status. */
export type PushSender = (
  endpoint: string,
  headers: Readonly<Record<string, string>>,
  body: Uint8Array,
) => Promise<number>;

/** A message that a device did not get within an hour is on the page. */
const livesS = 3_600;

/** Makes the sender that posts push messages. It answers the HTTP status. */
export const senderWith =
  ({ http }: Pick<Core, "http">): PushSender =>
  async (endpoint, headers, body) =>
    (await http.send(endpoint, { method: "POST", headers, body })).status;

export interface PushMessage {
  readonly title: string;
  readonly text: string;
  /** Page that it opens. */
  readonly page: string;
}

/** Answers `gone` where the browser wants no more. */
export async function push(
  deps: Core,
  to: PushAddress,
  message: PushMessage,
  send: PushSender,
): Promise<"sent" | "gone" | "failed"> {
  const { random, clock, settings, log } = deps;
  const body = encrypted(JSON.stringify(message), to, { secret: random.bytes(32), salt: random.bytes(16) });
  const contact = settings.config.mail.sender ?? "quoin@localhost";
  const headers = {
    "content-type": "application/octet-stream",
    "content-encoding": "aes128gcm",
    ttl: String(livesS),
    authorization: keyOf(deps).authorization(to.endpoint, contact, clock.now()),
  };
  try {
    const status = await send(to.endpoint, headers, body);
    if (status === 404 || status === 410) return "gone";
    if (status < 300) return "sent";
    log.info("a push service refused a message", { status });
  } catch (error) {
    log.info("a push service does not answer", { error });
  }
  return "failed";
}
