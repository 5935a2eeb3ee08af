// Answers the requests of one LDAP connection, and remembers who has bound on it.
import { type PanelOutcome, panelBindNameOf } from "#domain/printers/copier-panel.ts";
import {
  buildBaseEntry,
  buildPersonEntry,
  type PanelPerson,
  rootEntry,
  selectAttributes,
} from "./entries.ts";
import { findSearchKey, matchesFilter, type SearchKey } from "./filters.ts";
import {
  type BindRequest,
  type Entry,
  type LdapRequest,
  type LdapResponse,
  oids,
  type ResultName,
  type SearchRequest,
} from "./messages.ts";
import { parseName, personNameOf } from "./names.ts";

/** What the box does for one connection from a copier's address. */
export interface PanelClient {
  bindCopier(name: string, secret: string): Promise<boolean>;
  /** Opens the person's session. */
  signInByLogin(login: string, secret: string): Promise<PanelPerson | PanelOutcome>;
  /** Opens the session of the card's owner, if `isWanted` accepts them. */
  signInByCard(
    number: string,
    isWanted: (person: PanelPerson) => boolean,
  ): Promise<PanelPerson | PanelOutcome>;
  /** Opens nothing. */
  findPerson(login: string): Promise<PanelPerson | undefined>;
  /** Records an outcome for the console, and returns its sentence for the copier. */
  report(outcome: PanelOutcome): string;
  /** False once the copier has another address or secret, or its panel is turned off. */
  isCurrent(): boolean;
}

type Identity =
  | { readonly kind: "copier"; readonly name: string }
  | { readonly kind: "person"; readonly name: string; readonly login: string };

/** Every other outcome is `invalidCredentials`, the one failure that all panels understand. */
const results: Readonly<Partial<Record<PanelOutcome, ResultName>>> = {
  connected: "success",
  admitted: "success",
  "unknown-card": "success",
  "not-encrypted": "confidentialityRequired",
  "not-simple": "authMethodNotSupported",
  "not-bound": "insufficientAccessRights",
  "wrong-base": "noSuchObject",
  listing: "unwillingToPerform",
};

const success: LdapResponse = { result: "success" };

const answerWith = (entry: Entry, search: SearchRequest, key?: SearchKey): LdapResponse =>
  matchesFilter(search.filter, entry, key) ? { ...success, entry: selectAttributes(entry, search) } : success;

export class LdapConversation {
  readonly #client: PanelClient;
  #identity: Identity | undefined;

  constructor(client: PanelClient) {
    this.#client = client;
  }

  /** A response with the name of StartTLS tells the caller to begin the handshake. */
  async answer(
    { operation, hasUnknownCriticalControl }: LdapRequest,
    isEncrypted: boolean,
  ): Promise<LdapResponse> {
    // A bind that fails leaves the connection anonymous (RFC 4513 §4).
    if (operation.kind === "bind") this.#identity = undefined;
    if (hasUnknownCriticalControl) return { result: "unavailableCriticalExtension" };
    if (operation.kind === "bind") return this.#bind(operation, isEncrypted);
    if (operation.kind === "search") return this.#search(operation);
    if (operation.kind !== "extended")
      return { result: "unwillingToPerform", message: "Only bind and search are supported." };
    if (operation.oid === oids.whoAmI)
      return { ...success, value: this.#identity ? `dn:${this.#identity.name}` : "" };
    if (operation.oid !== oids.startTls)
      return { result: "protocolError", message: "Unknown extended operation." };
    return isEncrypted
      ? { result: "operationsError", message: "TLS is in use." }
      : { ...success, oid: oids.startTls };
  }

  #conclude(outcome: PanelOutcome): LdapResponse {
    const message = this.#client.report(outcome);
    const result = results[outcome] ?? "invalidCredentials";
    return result === "success" ? success : { result, message };
  }

  async #bind({ version, name, password }: BindRequest, isEncrypted: boolean): Promise<LdapResponse> {
    if (version !== 2 && version !== 3)
      return { result: "protocolError", message: "Unknown version of LDAP." };
    if (password === undefined) return this.#conclude("not-simple");
    // Many servers accept a name without a password as anonymous, which a copier takes for a sign-in.
    if (password === "") return name === "" ? success : this.#conclude("wrong-login");
    if (!isEncrypted) return this.#conclude("not-encrypted");
    const named = parseName(name);
    if (named.kind === "copier") {
      if (!(await this.#client.bindCopier(named.copier, password))) return this.#conclude("wrong-secret");
      this.#identity = { kind: "copier", name: panelBindNameOf(named.copier) };
      return this.#conclude("connected");
    }
    if (named.kind !== "person") return { ...this.#conclude("wrong-base"), result: "invalidCredentials" };
    const person = await this.#client.signInByLogin(named.login, password);
    if (typeof person === "string") return this.#conclude(person);
    this.#identity = { kind: "person", name: personNameOf(person.login), login: person.login };
    return this.#conclude("admitted");
  }

  async #search(search: SearchRequest): Promise<LdapResponse> {
    const base = parseName(search.base);
    if (base.kind === "root" && search.isBaseOnly) return answerWith(rootEntry, search);
    if (!this.#identity) return this.#conclude("not-bound");
    if (base.kind === "foreign" || base.kind === "copier") return this.#conclude("wrong-base");
    if (base.kind === "base" && search.isBaseOnly) return answerWith(buildBaseEntry(base.name), search);
    if (base.kind === "person") {
      const entry = await this.#findEntry(base.login);
      return entry ? answerWith(entry, search) : this.#conclude("wrong-base");
    }
    const key = findSearchKey(search.filter);
    if (!key) return this.#conclude("listing");
    return key.kind === "card" ? this.#searchCard(search, key) : this.#searchLogin(search, key);
  }

  async #searchLogin(search: SearchRequest, key: SearchKey): Promise<LdapResponse> {
    const entry = await this.#findEntry(key.value);
    if (entry) return answerWith(entry, search, key);
    this.#client.report("wrong-login");
    return success;
  }

  async #searchCard(search: SearchRequest, key: SearchKey): Promise<LdapResponse> {
    if (this.#identity?.kind !== "copier") return this.#conclude("not-bound");
    const person = await this.#client.signInByCard(key.value, (owner) =>
      matchesFilter(search.filter, buildPersonEntry(owner), key),
    );
    if (typeof person === "string") return this.#conclude(person);
    return { ...this.#conclude("admitted"), entry: selectAttributes(buildPersonEntry(person), search) };
  }

  /** A person who has bound finds only their own entry. */
  async #findEntry(login: string): Promise<Entry | undefined> {
    const person = await this.#client.findPerson(login);
    const isVisible = this.#identity?.kind === "copier" || this.#identity?.login === person?.login;
    return person && isVisible ? buildPersonEntry(person) : undefined;
  }
}
