// Decides commands for the boxes' own SAML key, and for metadata that is read from a provider's address.

import type {
  DescribedProvider,
  IdentityProvider,
  MetadataProblem,
  SamlKey,
} from "#domain/access/identity-provider.ts";
import { defined } from "#domain/defined.ts";
import type { ProviderName } from "#domain/ids.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

export interface SamlMetadataCommands {
  /** Stores the key unless there is one: providers may already have been given that. */
  "set-saml-key": { input: { key: SamlKey }; answer: Done };
  /** Records a reading of a provider's metadata. Refused if the provider's `version` has changed since it began. */
  "record-metadata": {
    input: {
      provider: ProviderName;
      version: number;
      outcome:
        | { described: DescribedProvider; validUntil?: number }
        | { problem: MetadataProblem; told: string };
    };
    answer: IdentityProvider;
  };
}

export const samlMetadataCommands: CommandTable<SamlMetadataCommands> = {
  "set-saml-key": {
    decide: setSamlKey,
    ...usualRules.operator("administrator"),
    repeat: "idempotent",
  },
  // Whoever can set a provider's keys can sign in as anybody.
  "record-metadata": { decide: recordMetadata, ...usualRules.voter("administrator") },
};

type Command<N extends keyof SamlMetadataCommands> = CommandOf<SamlMetadataCommands, N>;

function setSamlKey({ key }: Command<"set-saml-key">, view: View): Done {
  if (!view.get(keys.samlKey)) view.put(keys.samlKey, key);
  return done;
}

/** The provider's version stays, so that a form that is open can still be saved. */
function recordMetadata(command: Command<"record-metadata">, view: View): IdentityProvider | Refusal {
  const { provider: name, outcome } = command;
  const before = view.get(keys.provider(name));
  if (!before?.metadataAddress || before.version !== command.version)
    return refuse("changed-meanwhile", { kind: "provider", name });
  // A federation takes a member off its signed list when that member's keys must no longer be believed.
  const isWithdrawn = "problem" in outcome && outcome.problem === "not-listed" && before.metadataCertificate;
  const known = { at: 0, ...before.metadataRead, ...(isWithdrawn ? { validUntil: view.at } : {}) };
  const provider = withoutEmpty<IdentityProvider>(
    "problem" in outcome
      ? { ...before, metadataRead: { ...known, failed: { at: view.at, ...outcome } } }
      : {
          ...before,
          ...outcome.described,
          metadataRead: { at: view.at, ...defined({ validUntil: outcome.validUntil }) },
        },
  );
  view.put(keys.provider(name), provider);
  const changed = (["address", "certificate", "signOut"] as const).filter(
    (field) => provider[field] !== before[field],
  );
  if (changed.length > 0) appendAuditRow(view, command, "sign-in service changed", name, changed.join(", "));
  return provider;
}
