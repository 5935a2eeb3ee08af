// Shares the uploaded or ACME certificate among all boxes, as an encrypted setting of the site.

import type { StartupCore } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { acmeAccountSetting, siteCertificateSetting } from "#settings/setting-secrets.ts";
import { type Choice, formatChoice, parseChoice } from "./certificate-files.ts";

export interface SharingCore extends Pick<StartupCore, "box" | "role" | "sharedSettings"> {
  readonly accounting: Pick<StartupCore["accounting"], "execute">;
  readonly secrets: Pick<StartupCore["secrets"], "encrypt" | "decrypt">;
}

export class SiteCertificate {
  readonly #core: SharingCore;
  #read: { readonly revision: number; readonly choice: Choice } | undefined;
  /** The revision that this box has written over. Its copy of the state may still show it for a moment. */
  #replaced: number | undefined;

  constructor(core: SharingCore) {
    this.#core = core;
  }

  get role(): SharingCore["role"] {
    return this.#core.role;
  }

  /**
   * Reads the site's choice. It is "unknown" while this box cannot get it, and "lost" if the state was rebuilt from
   * an observer's copy, which has no secrets.
   */
  async read(): Promise<Choice | "none" | "unknown" | "lost"> {
    const { sharedSettings, secrets } = this.#core;
    const { state } = sharedSettings;
    const found = state.find("site", siteCertificateSetting);
    if ((found?.revision ?? 0) === this.#replaced) return "unknown";
    if (!found) return "none";
    if (this.#read?.revision === found.revision) return this.#read.choice;
    const text = secrets.decrypt((await sharedSettings.fetchEncrypted(found)) ?? "");
    if (text === undefined) return this.role === "observer" ? "unknown" : "lost";
    const choice = parseChoice(text);
    const account = state.find("site", acmeAccountSetting);
    const { accountKey, hmac }: { accountKey?: string; hmac?: string } = JSON.parse(
      (account && secrets.decrypt(state.ciphertextOf(account) ?? "")) ?? "{}",
    );
    const acme = choice.acme && {
      ...choice.acme,
      ...defined({ accountKey }),
      settings: { ...choice.acme.settings, ...defined({ hmac }) },
    };
    this.#read = { revision: found.revision, choice: { ...choice, ...defined({ acme }), isShared: true } };
    return this.#read.choice;
  }

  /** Makes a choice the site's. Without an asker, that is refused if another box has written since the last `read`. */
  async write(choice: Choice, asker?: Actor): Promise<Refusal | undefined> {
    const { box, sharedSettings, secrets, accounting } = this.#core;
    const by: Actor = asker ?? { kind: "box", name: box };
    const revision = sharedSettings.state.find("site", siteCertificateSetting)?.revision ?? 0;
    const account = { accountKey: choice.acme?.accountKey, hmac: choice.acme?.settings.hmac };
    // An observer never has the keys of the site's ACME account, and leaves them as they are.
    const keepsAccount = choice.acme !== undefined && account.accountKey === undefined;
    const outcome = await accounting.execute({
      name: "change-settings",
      by,
      box,
      isOwn: true,
      ofSite: [
        {
          setting: siteCertificateSetting,
          sealed: secrets.encrypt(formatChoice(choice, Object.keys(account))),
        },
        ...(keepsAccount
          ? []
          : [{ setting: acmeAccountSetting, sealed: secrets.encrypt(JSON.stringify(account)) }]),
      ],
      ofBox: [],
      checkedAt: this.#read?.revision ?? revision,
      dependsOn: asker ? [] : [siteCertificateSetting],
    });
    if (isRefusal(outcome)) return outcome;
    this.#replaced = revision;
    return undefined;
  }
}
