// The interface of a cloud storage adapter: how a user grants the box access, and how the box reads their
// files.
import type { CloudAccess, CloudKind } from "#domain/jobs/scans/cloud.ts";
import type { Refusal } from "#domain/refusal.ts";

/** A user's credentials for a cloud, with `secret` decrypted. */
export type CloudCredentials = Pick<CloudAccess, "address" | "login" | "account" | "secret">;

export interface CloudFile {
  readonly name: string;
  readonly isFolder: boolean;
  readonly bytes?: number;
}

export interface CloudDocument {
  /** Media type that the cloud names. */
  readonly type: string;
  readonly document: AsyncIterable<Uint8Array>;
  /** Closes the connection. Needed if the document is not read to the end. */
  close(): void;
}

export interface CloudStorage {
  readonly kind: CloudKind;
  /**
   * Starts a sign-in. The user completes it at the URL `page`; pass `state` to `finish` to poll for the
   * result.
   */
  begin(address: string): Promise<{ readonly page: string; readonly state: string } | Refusal>;
  /** Polls a sign-in. Returns undefined while the user has not granted access yet. */
  finish(address: string, state: string): Promise<CloudCredentials | Refusal | undefined>;
  /** Lists a folder. `path` is its path segments from the root. */
  list(access: CloudCredentials, path: readonly string[]): Promise<readonly CloudFile[] | Refusal>;
  read(access: CloudCredentials, path: readonly string[]): Promise<CloudDocument | Refusal>;
  /** Revokes the box's access at the cloud. */
  end(access: CloudCredentials): Promise<Refusal | undefined>;
}
