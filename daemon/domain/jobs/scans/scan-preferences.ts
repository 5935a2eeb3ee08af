// What a person wants done with their scans, and which clouds and recipients the site allows.
import type { Scanning } from "./scan.ts";

/** A folder in the site's Nextcloud, reached with the person's `CloudAccess`, or on another WebDAV server. */
export type CloudFolder =
  | {
      readonly kind: "nextcloud";
      /** Signing in to Nextcloud needs no re-authentication, so it must not lead the scans to another account. */
      readonly account: string;
      readonly path: string;
    }
  | {
      readonly kind: "webdav";
      /** Normalised, with a slash at its end. */
      readonly url: string;
      readonly login: string;
      /** The app password, encrypted. It is sent only to `url`. */
      readonly secret: string;
    };

export interface ScanChoices {
  /** Whether the text is recognised, if the site offers that. The two choices about pages need it. */
  readonly searchable: boolean;
  readonly dropsBlankPages: boolean;
  readonly turnsPages: boolean;
  /** Whether the cloud folder replaces the site's default destination. */
  readonly prefersCloud: boolean;
}

export interface ScanPreferences extends ScanChoices {
  readonly cloud?: CloudFolder;
}

export const defaultScanPreferences: ScanPreferences = {
  searchable: true,
  dropsBlankPages: false,
  turnsPages: false,
  prefersCloud: true,
};

/** Limit on each of the site's two lists: WebDAV servers, and recipients. */
export const maxAllowedDestinations = 100;
/** How often one scan can be mailed to another address, so that the box is of no use for bulk mail. */
export const maxScanRecipients = 10;

/** Says whether a normalised URL is on one of the site's WebDAV servers. */
export const isCloudServerAllowed = (
  { cloudServers = [] }: Pick<Scanning, "cloudServers">,
  url: string,
): boolean => cloudServers.some((origin) => url.startsWith(`${origin}/`));

/** Says whether the site lists this mail address, or exactly its domain. */
export function isRecipientAllowed(
  { recipients = [] }: Pick<Scanning, "recipients">,
  address: string,
): boolean {
  // Mail servers may route by `%`, `!` or a quoted `@`, which would lead out of the domain.
  const [whole, domain] = /^[\w.+'-]+@([a-z0-9.-]+)$/.exec(address.toLowerCase()) ?? [];
  return recipients.some((allowed) => allowed === whole || allowed === domain);
}
