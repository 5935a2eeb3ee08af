// Interface of a kind of cloud: how a person gives the box permission to read their files there, and how it reads them.
import type { CloudAccess, CloudKind } from "../../../domain/cloud.ts";
import type { Refusal } from "../../../domain/refusal.ts";

/** Permission that a cloud gave; `secret` in clear. */
export type OpenAccess = Pick<CloudAccess, "address" | "login" | "account" | "secret">;

export interface CloudFile {
  readonly name: string;
  readonly isFolder: boolean;
  readonly bytes?: number;
}

export interface CloudDocument {
  /** Media type that the cloud names. */
  readonly type: string;
  readonly document: AsyncIterable<Uint8Array>;
  /** Ends the connection where the document is not read to its end. */
  close(): void;
}

export interface CloudStorage {
  readonly kind: CloudKind;
  /** Begins the sign-in at the cloud's own `page`; `state` asks whether it is done. */
  begin(address: string): Promise<{ readonly page: string; readonly state: string } | Refusal>;
  /** undefined: the person has not said yes so far. */
  finish(address: string, state: string): Promise<OpenAccess | Refusal | undefined>;
  /** Files of a folder. `path`: names from the root on. */
  list(access: OpenAccess, path: readonly string[]): Promise<readonly CloudFile[] | Refusal>;
  read(access: OpenAccess, path: readonly string[]): Promise<CloudDocument | Refusal>;
  /** Gives the permission back. */
  end(access: OpenAccess): Promise<Refusal | undefined>;
}
