// Permission to read a user's cloud files. The user grants it at the cloud service and can revoke it there or
// in Quoin.

export const cloudKinds = ["nextcloud"] as const;
export type CloudKind = (typeof cloudKinds)[number];

export interface CloudAccess {
  readonly kind: CloudKind;
  /** The server that issued these credentials. They are never sent to any other. */
  readonly address: string;
  /** The sign-in name. `account` is the name used in file URLs, which may differ. */
  readonly login: string;
  readonly account: string;
  /** An app password issued for this box, encrypted. */
  readonly secret: string;
  /** ms since 1970. */
  readonly since: number;
}
