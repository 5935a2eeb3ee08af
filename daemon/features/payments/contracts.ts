// Checks, saves and removes the contracts with payment providers.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { PaymentContract } from "../../domain/payment.ts";
import type { HandlerInput } from "../../http/route.ts";
import type { Outcome } from "../../state/commands.ts";
import { paymentProviders, providerNamed } from "./registry.ts";
import type { contractRoutes } from "./routes/contracts.ts";
import type { ContractName } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { isSafeAddress } from "../sign-in/index.ts";
import type { Account, PaymentProvider } from "./provider.ts";

/** Contract as its provider needs it; secrets that were not typed come from the store, where this box has them. */
function accountOf(
  { accounting, secrets }: Core,
  contract: ContractName,
  { fields }: PaymentProvider,
  typed: Account,
): Account {
  const sealed = accounting.query({ name: "payment-secrets", contract });
  return Object.fromEntries(
    fields.map(({ name, secret, options }) => {
      const kept = secret && sealed[name] !== undefined ? secrets.unseal(sealed[name]) : undefined;
      return [name, typed[name] || kept || options?.[0]?.value];
    }),
  );
}

const isKnown = ({ fields }: PaymentProvider, account: Account): boolean =>
  fields.every(({ name, secret, optional }) => !secret || optional || account[name] !== undefined);

/** Reason why a provider would not know such a contract. */
function misfit(
  { fields }: PaymentProvider,
  account: Account,
  typed: Account,
  isKept: boolean,
): Refusal | undefined {
  const unknown = Object.keys(typed).find((name) => !fields.some((field) => field.name === name));
  if (unknown !== undefined) return refuse("bad-input", { field: unknown, detail: "unknown" });
  for (const { name, pattern, optional, secret } of fields) {
    const value = account[name];
    // An observer cannot see a secret that is there.
    if (value === undefined && !optional && !(secret && isKept))
      return refuse("bad-input", { field: name, detail: "missing" });
    if (value !== undefined && !pattern.test(value))
      return refuse("bad-input", { field: name, detail: "characters" });
    if (name === "address" && value !== undefined && !isSafeAddress(value))
      return refuse("bad-input", { field: name, detail: "https" });
  }
  return undefined;
}

const plainFields = ({ fields }: PaymentProvider, account: Account): Record<string, string> =>
  Object.fromEntries(
    fields.flatMap(({ name, secret }) => (secret || !account[name] ? [] : [[name, account[name]]])),
  );

const secretsIn = ({ secrets }: Core, { fields }: PaymentProvider, typed: Account): Record<string, string> =>
  Object.fromEntries(
    fields.flatMap(({ name, secret }) => (secret && typed[name] ? [[name, secrets.seal(typed[name])]] : [])),
  );

type ContractChange = HandlerInput<
  (typeof contractRoutes)["PUT /api/v1/payment-contracts/{contract}"]
>["body"];

/** Adds or changes a contract. Fields and secrets that the change leaves out keep their values. */
export async function saveContract(
  deps: Core,
  name: ContractName,
  body: ContractChange,
  by: Actor,
): Promise<PaymentContract | Refusal> {
  const { fields: typed = {}, provider: chosen, version, ...rest } = body;
  const before = deps.accounting.query({ name: "payment-contract", contract: name });
  const of = chosen ?? before?.provider ?? "";
  const provider = providerNamed(of);
  if (!provider)
    return refuse("bad-input", {
      field: "provider",
      detail: "options",
      options: Object.keys(paymentProviders).join(", "),
    });
  const account = accountOf(deps, name, provider, { ...before?.fields, ...typed });
  const refused = misfit(provider, account, typed, before !== undefined);
  if (refused) return refused;
  const secrets = secretsIn(deps, provider, typed);
  return deps.accounting.execute({
    name: "set-payment-contract",
    by,
    contract: {
      ...rest,
      name,
      provider: of,
      fields: plainFields(provider, account),
      // A secret that only voters know says nothing here: the mode stays.
      mode: isKnown(provider, account) ? provider.modeOf(account) : (before?.mode ?? "test"),
    },
    ...(Object.keys(secrets).length > 0 ? { secrets } : {}),
    ...defined({ version }),
  });
}

/** Removes a contract, unless one of its payments is unfinished. */
export async function removeContract(
  { accounting }: Core,
  contract: ContractName,
  by: Actor,
): Promise<Outcome<"remove-payment-contract"> | Refusal> {
  if (!accounting.query({ name: "payment-contract", contract }))
    return refuse("no-such-thing", { kind: "contract", name: contract });
  // Payments that are open there are asked for with its secrets.
  const isUsed = accounting
    .query({ name: "payments-open" })
    .some(
      (payment) => payment.contract === contract && (payment.state === "open" || payment.state === "pending"),
    );
  if (isUsed) return refuse("still-in-use", { kind: "contract", name: contract });
  return accounting.execute({ name: "remove-payment-contract", by, contract });
}
