// The clouds that this site has: signing in there, files of users, and the end of a permission.
import type { Accounting } from "../../../accounting.ts";
import { type CloudAccess, type CloudKind, cloudKinds } from "../../../domain/cloud.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Secrets } from "../../../runtime/secrets.ts";
import { cloudClient, type CloudClientParts } from "./cloud-client.ts";
import { nextcloud } from "./nextcloud.ts";
import type { CloudDocument, CloudFile, CloudStorage, OpenAccess } from "./storage.ts";

export interface CloudsParts extends CloudClientParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "seal" | "unseal">;
  /** Address of the site's cloud of each kind; undefined: it has none. */
  readonly addressOf: (kind: CloudKind) => string | undefined;
}

/** A sign-in that has begun; sealed, so that any box can ask for its end. */
interface BegunSignIn {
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
    const client = cloudClient(parts);
    this.#storages = { nextcloud: nextcloud(client) };
  }

  /** Clouds of the site, with the user's permission for each. */
  of(
    user: UserId,
  ): readonly { readonly kind: CloudKind; readonly address: string; readonly access?: CloudAccess }[] {
    const given = this.#parts.accounting.query({ name: "clouds", user });
    return cloudKinds.flatMap((kind) => {
      const address = this.#addressOf(kind);
      const access = given[kind];
      if (address === undefined) return [];
      return [{ kind, address, ...(access?.address === address ? { access } : {}) }];
    });
  }

  async begin(
    user: UserId,
    kind: CloudKind,
  ): Promise<{ readonly page: string; readonly ticket: string } | Refusal> {
    const address = this.#addressOf(kind);
    if (address === undefined) return missing(kind);
    const begun = await this.#storages[kind].begin(address);
    if (isRefusal(begun)) return begun;
    const ticket: BegunSignIn = { user, kind, address, state: begun.state };
    return { page: begun.page, ticket: this.#parts.secrets.seal(JSON.stringify(ticket)) };
  }

  /** Says whether the permission is here. */
  async finish(user: UserId, ticket: string, by: Actor): Promise<boolean | Refusal> {
    const { accounting, secrets } = this.#parts;
    const text = secrets.unseal(ticket);
    const begun = text === undefined ? undefined : (JSON.parse(text) as BegunSignIn);
    if (begun?.user !== user || begun.address !== this.#addressOf(begun.kind)) return refuse("sign-in-over");
    const { kind, address, state } = begun;
    const given = await this.#storages[kind].finish(address, state);
    if (given === undefined) return false;
    if (isRefusal(given)) return given;
    const access = { ...given, kind, secret: secrets.seal(given.secret) };
    const set = await accounting.execute({ name: "set-cloud-access", by, user, access });
    return isRefusal(set) ? set : true;
  }

  list(user: UserId, kind: CloudKind, path: readonly string[]): Promise<readonly CloudFile[] | Refusal> {
    return this.#with(user, kind, (storage, access) => storage.list(access, path));
  }

  read(user: UserId, kind: CloudKind, path: readonly string[]): Promise<CloudDocument | Refusal> {
    return this.#with(user, kind, (storage, access) => storage.read(access, path));
  }

  /** Forgets the permission here in any case; a refusal says that the cloud did not hear of it. */
  async end(user: UserId, kind: CloudKind, by: Actor): Promise<Refusal | undefined> {
    const told = await this.#with(user, kind, (storage, access) => storage.end(access));
    const removed = await this.#parts.accounting.execute({ name: "remove-cloud-access", by, user, kind });
    return isRefusal(removed)
      ? removed
      : told?.refused === "cloud-silent"
        ? refuse("cloud-not-told")
        : undefined;
  }

  #addressOf(kind: CloudKind): string | undefined {
    return this.#parts.addressOf(kind)?.replace(/\/+$/, "");
  }

  async #with<T>(
    user: UserId,
    kind: CloudKind,
    act: (storage: CloudStorage, access: OpenAccess) => Promise<T>,
  ): Promise<T | Refusal> {
    const access = this.of(user).find((each) => each.kind === kind)?.access;
    const secret = access && this.#parts.secrets.unseal(access.secret);
    return access && secret !== undefined
      ? act(this.#storages[kind], { ...access, secret })
      : refuse("cloud-access-ended");
  }
}

const missing = (kind: CloudKind): Refusal => refuse("no-such-thing", { kind: "cloud", name: kind });
