// Checks, saves and removes the contracts with payment providers.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { ContractName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { PaymentContract } from "#domain/money/payment.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import { isSafeAddress } from "#features/sign-in/index.ts";
import type { HandlerInput } from "#http/route.ts";
import type { Outcome } from "#state/commands.ts";
import type { PaymentProvider, ProviderCredentials } from "./provider-interface.ts";
import { findPaymentProvider, paymentProviders } from "./registry.ts";
import type { contractRoutes } from "./routes/contracts.ts";

/**
 * Builds the provider's credentials from the typed fields, adding the stored secrets if this box has them.
 */
function buildCredentials(
  { accounting, secrets }: Core,
  contract: ContractName,
  { fields }: PaymentProvider,
  typed: ProviderCredentials,
): ProviderCredentials {
  const sealed = accounting.query({ name: "payment-secrets", contract });
  return Object.fromEntries(
    fields.map(({ name, secret, options }) => {
      const stored = secret && sealed[name] !== undefined ? secrets.decrypt(sealed[name]) : undefined;
      return [name, typed[name] || stored || options?.[0]?.value];
    }),
  );
}

const hasAllSecrets = ({ fields }: PaymentProvider, credentials: ProviderCredentials): boolean =>
  fields.every(({ name, secret, optional }) => !secret || optional || credentials[name] !== undefined);

/** Checks the credentials against the provider's fields, and refuses an unknown, missing or malformed one. */
function validateCredentials(
  { fields }: PaymentProvider,
  credentials: ProviderCredentials,
  typed: ProviderCredentials,
  contractExists: boolean,
): Refusal | undefined {
  const unknown = Object.keys(typed).find((name) => !fields.some((field) => field.name === name));
  if (unknown !== undefined) return badInput(unknown, "unknown");
  for (const { name, pattern, optional, secret } of fields) {
    const value = credentials[name];
    // An observer box (a box that does not vote in the cluster) cannot read secrets, so there an existing
    // payment contract appears to have none. A missing secret is therefore accepted if the contract already
    // exists.
    if (value === undefined && !optional && !(secret && contractExists)) return badInput(name, "missing");
    if (value !== undefined && !pattern.test(value)) return badInput(name, "characters");
    if (name === "address" && value !== undefined && !isSafeAddress(value)) return badInput(name, "https");
  }
  return undefined;
}

const plainFields = ({ fields }: PaymentProvider, credentials: ProviderCredentials): Record<string, string> =>
  Object.fromEntries(
    fields.flatMap(({ name, secret }) => (secret || !credentials[name] ? [] : [[name, credentials[name]]])),
  );

/** Encrypts the typed secrets, and those of `saved` that stay valid at any address. */
const encryptSecrets = (
  { secrets }: Core,
  { fields }: PaymentProvider,
  typed: ProviderCredentials,
  saved: ProviderCredentials,
): Record<string, string> =>
  Object.fromEntries(
    fields.flatMap(({ name, secret, neverSent }) => {
      const value = typed[name] || (neverSent && saved[name]);
      return secret && value ? [[name, secrets.encrypt(value)]] : [];
    }),
  );

type ContractChange = HandlerInput<
  (typeof contractRoutes)["PUT /api/v1/payment-contracts/{contract}"]
>["body"];

/** Adds or changes a contract. Fields and secrets that the change leaves out keep their values. */
export async function saveContract(
  core: Core,
  name: ContractName,
  body: ContractChange,
  by: Actor,
): Promise<PaymentContract | Refusal> {
  const { fields: typed = {}, provider: chosen, version, ...rest } = body;
  const before = core.accounting.query({ name: "payment-contract", contract: name });
  const of = chosen ?? before?.provider ?? "";
  const provider = findPaymentProvider(of);
  if (!provider)
    return badInput("provider", "options", { options: Object.keys(paymentProviders).join(", ") });
  const account = buildCredentials(core, name, provider, { ...before?.fields, ...typed });
  const refused = validateCredentials(provider, account, typed, before?.provider === of);
  if (refused) return refused;
  const secrets = encryptSecrets(
    core,
    provider,
    typed,
    account["address"] === before?.fields["address"] ? {} : account,
  );
  return core.accounting.execute({
    name: "set-payment-contract",
    by,
    contract: {
      ...rest,
      name,
      provider: of,
      fields: plainFields(provider, account),
      // Whether a payment contract is in test or live mode is derived from its secrets. An observer
      // (non-voting) box does not have the secrets, so it keeps the contract's previous mode.
      mode: hasAllSecrets(provider, account) ? provider.modeOf(account) : (before?.mode ?? "test"),
    },
    ...(Object.keys(secrets).length > 0 ? { secrets } : {}),
    ...defined({ version, learnsStatuses: provider.learnsStatuses }),
  });
}

/** Removes a contract, unless one of its payments is unfinished. */
export async function removeContract(
  { accounting }: Core,
  contract: ContractName,
  by: Actor,
): Promise<Outcome<"remove-payment-contract"> | Refusal> {
  if (!accounting.query({ name: "payment-contract", contract })) return notFound("contract", contract);
  return accounting.execute({ name: "remove-payment-contract", by, contract });
}
