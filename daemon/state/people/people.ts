// Builds the user index from the state in the background, and keeps it up to date as records change.
import { defined } from "#domain/defined.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { accountOwnerOf, PeopleIndex, peopleColumns } from "./people-index.ts";

/** Users loaded before yielding to other work; a batch takes about 5 ms. */
const loadBatchSize = 200;

export class People {
  readonly #state: Pick<StateReader, "get" | "scan">;
  readonly #index = new PeopleIndex();
  readonly #loader: Iterator<void>;

  constructor(state: Pick<StateReader, "get" | "scan">) {
    this.#state = state;
    this.#loader = this.#loadBatches();
  }

  /** The complete index. If loading is not finished, this finishes it synchronously. */
  get index(): PeopleIndex {
    while (!this.#loader.next().done);
    return this.#index;
  }

  /** Loads the users in the background after startup, so that no request has to wait. */
  async preload(
    yieldToOthers: () => Promise<void>,
    { aborted }: { readonly aborted: () => boolean },
  ): Promise<void> {
    while (!aborted() && !this.#loader.next().done) await yieldToOthers();
    for (const column of peopleColumns) {
      await yieldToOthers();
      if (!aborted()) this.#index.prepare(column);
    }
  }

  /** Updates the index after the record with this key was written. */
  changed(key: string): void {
    if (key.startsWith("/q/user/")) this.#read(key.slice("/q/user/".length) as UserId);
    else if (key.startsWith("/q/account/")) {
      const owner = accountOwnerOf(key.slice("/q/account/".length));
      if (owner !== undefined) this.#read(owner);
    }
  }

  #read(id: UserId): void {
    const user = this.#state.get(keys.user(id));
    if (user) this.#index.put(user, this.#state.get(keys.account(userAccount(id))));
    else this.#index.forget(id);
  }

  /** Loads the users one batch at a time from the current state; `changed` handles writes between batches. */
  *#loadBatches(): Generator<void, void> {
    for (let after: string | undefined; ;) {
      const users = [...this.#state.scan("/q/user/", { limit: loadBatchSize, ...defined({ after }) })];
      for (const user of users) this.#index.put(user, this.#state.get(keys.account(userAccount(user.id))));
      const last = users.at(-1);
      if (!last || users.length < loadBatchSize) return;
      after = keys.user(last.id);
      yield;
    }
  }
}
