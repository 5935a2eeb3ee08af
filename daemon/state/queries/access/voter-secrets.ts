// Queries about the secrets that only voters have. Observers get no answers.
import type { ExposedSecret, SecretOwner } from "#domain/access/secret-owner.ts";
import { keys, type Meta } from "#state/storage/keys.ts";
import type { QueryTable } from "../query-table.ts";

export interface VoterSecretQueries {
  /** The encrypted secret for a placeholder in the owner's record. */
  "voter-secret": { input: { owner: SecretOwner; placeholder: string }; answer: string | undefined };
  "exposed-secrets": { input: object; answer: readonly ExposedSecret[] };
  "secret-withdrawal": { input: object; answer: Pick<Meta, "isWithdrawalDue" | "secretsWithdrawnAt"> };
}

export const voterSecretQueries: QueryTable<VoterSecretQueries> = {
  "voter-secret": {
    answer: (state, { owner, placeholder }) => state.get(keys.voterSecrets(owner))?.[placeholder],
    scope: "unscoped",
  },
  "exposed-secrets": { answer: (state) => state.get(keys.exposedSecrets) ?? [], scope: "unscoped" },
  "secret-withdrawal": { answer: (state) => state.get(keys.meta) ?? {}, scope: "unscoped" },
};
