// Browser of a person that shows messages while no page is open (RFC 8030).

export interface PushAddress {
  /** Address at the browser's own push service. */
  readonly endpoint: string;
  /** Public key of the browser and its secret, in base64url: only it reads what is sent. */
  readonly key: string;
  readonly auth: string;
}

/** Push services of Chrome, Chromium as distributions build it, Firefox, Safari and Edge. A box sends nowhere else, whatever a page says. */
const services = [
  "fcm.googleapis.com",
  "jmt17.google.com",
  "push.services.mozilla.com",
  "push.apple.com",
  "notify.windows.com",
] as const;

/** `url`: `https://fcm.googleapis.com/fcm/send/…` */
export function isPushService(url: string): boolean {
  const host = /^https:\/\/([a-z0-9.-]+)\//i.exec(url)?.[1]?.toLowerCase();
  return host !== undefined && services.some((service) => host === service || host.endsWith(`.${service}`));
}

/** Browsers of one person: the newest stay. */
export const mostPushAddresses = 8;
