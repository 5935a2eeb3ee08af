// Manages the site's cloud storage services: signing users in, listing and reading their files, and revoking
// access.
import type { Accounting } from "#accounting.ts";
import type { UserId } from "#domain/ids.ts";
import { type CloudAccess, type CloudKind, cloudKinds } from "#domain/jobs/scans/cloud.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { type CloudClientParts, createCloudClient } from "./cloud-client.ts";
import { createNextcloudStorage } from "./nextcloud.ts";
import type { CloudCredentials, CloudDocument, CloudFile, CloudStorage } from "./storage.ts";

export interface CloudsParts extends CloudClientParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "encrypt" | "decrypt">;
  /** Returns the URL of the site's cloud of this kind, or undefined if none is configured. */
  readonly addressOf: (kind: CloudKind) => string | undefined;
}

/**
 * A sign-in to a cloud service that is still in progress. This data is encrypted into a token, called the
 * ticket, so that any box of the cluster can complete the sign-in from the token.
 */
interface PendingSignIn {
  readonly user: UserId;
  readonly kind: CloudKind;
  readonly address: string;
  readonly state: string;
}

export class Clouds {
  readonly #parts: CloudsParts;
  readonly #storages: Readonly<Record<CloudKind, CloudStorage>>;

  constructor(parts: CloudsParts) {
    this.#parts = parts;
    const client = createCloudClient(parts);
    this.#storages = { nextcloud: createNextcloudStorage(client) };
  }

  /** Lists the site's cloud storage services, each with the access that this user has granted to it. */
  of(
    user: UserId,
  ): readonly { readonly kind: CloudKind; readonly address: string; readonly access?: CloudAccess }[] {
    const accessByKind = this.#parts.accounting.query({ name: "clouds", user });
    return cloudKinds.flatMap((kind) => {
      const address = this.#addressOf(kind);
      const access = accessByKind[kind];
      if (address === undefined) return [];
      return [{ kind, address, ...(access?.address === address ? { access } : {}) }];
    });
  }

  async begin(
    user: UserId,
    kind: CloudKind,
  ): Promise<{ readonly page: string; readonly ticket: string } | Refusal> {
    const address = this.#addressOf(kind);
    if (address === undefined) return refuseUnknownCloud(kind);
    const signIn = await this.#storages[kind].begin(address);
    if (isRefusal(signIn)) return signIn;
    const ticket: PendingSignIn = { user, kind, address, state: signIn.state };
    return { page: signIn.page, ticket: this.#parts.secrets.encrypt(JSON.stringify(ticket)) };
  }

  /** Polls a sign-in and returns true once the user has granted access and it has been stored. */
  async finish(user: UserId, ticket: string, by: Actor): Promise<boolean | Refusal> {
    const { accounting, secrets } = this.#parts;
    const text = secrets.decrypt(ticket);
    const signIn = text === undefined ? undefined : (JSON.parse(text) as PendingSignIn);
    if (signIn?.user !== user || signIn.address !== this.#addressOf(signIn.kind))
      return refuse("sign-in-over");
    const { kind, address, state } = signIn;
    const credentials = await this.#storages[kind].finish(address, state);
    if (credentials === undefined) return false;
    if (isRefusal(credentials)) return credentials;
    const access = { ...credentials, kind, secret: secrets.encrypt(credentials.secret) };
    const outcome = await accounting.execute({ name: "set-cloud-access", by, user, access });
    return isRefusal(outcome) ? outcome : true;
  }

  list(user: UserId, kind: CloudKind, path: readonly string[]): Promise<readonly CloudFile[] | Refusal> {
    return this.#withAccess(user, kind, (storage, access) => storage.list(access, path));
  }

  read(user: UserId, kind: CloudKind, path: readonly string[]): Promise<CloudDocument | Refusal> {
    return this.#withAccess(user, kind, (storage, access) => storage.read(access, path));
  }

  /**
   * Revokes the box's access to a user's cloud storage. The stored credentials are removed even if the cloud
   * cannot be reached; in that case a refusal reports it.
   */
  async end(user: UserId, kind: CloudKind, by: Actor): Promise<Refusal | undefined> {
    const revocation = await this.#withAccess(user, kind, (storage, access) => storage.end(access));
    const removed = await this.#parts.accounting.execute({ name: "remove-cloud-access", by, user, kind });
    return isRefusal(removed)
      ? removed
      : revocation?.refused === "cloud-silent"
        ? refuse("cloud-not-told")
        : undefined;
  }

  #addressOf(kind: CloudKind): string | undefined {
    return this.#parts.addressOf(kind)?.replace(/(?<!\/)\/+$/, "");
  }

  async #withAccess<T>(
    user: UserId,
    kind: CloudKind,
    action: (storage: CloudStorage, access: CloudCredentials) => Promise<T>,
  ): Promise<T | Refusal> {
    const access = this.of(user).find((each) => each.kind === kind)?.access;
    const secret = access && this.#parts.secrets.decrypt(access.secret);
    return access && secret !== undefined
      ? action(this.#storages[kind], { ...access, secret })
      : refuse("cloud-access-ended");
  }
}

const refuseUnknownCloud = (kind: CloudKind): Refusal => notFound("cloud", kind);
