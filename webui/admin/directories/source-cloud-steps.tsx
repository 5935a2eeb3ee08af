// Says where to click at Microsoft or Google, so that the box can read people there and they can sign in.
import type { SourceView } from "#features/directories/routes/sources.ts";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { Steps } from "./steps.tsx";

type Cloud = NonNullable<SourceView["cloud"]>;

const registrationSteps = {
  entra: ([1, 2, 3, 4, 5, 6, 7] as const).map((n) => `source.steps.entra.${n}` as const),
  google: ([1, 2, 3, 4, 5, 6] as const).map((n) => `source.steps.google.${n}` as const),
};

const signInSteps = {
  entra: ([1, 2] as const).map((n) => `source.steps.sign-in.entra.${n}` as const),
  google: ([1, 2, 3, 4, 5] as const).map((n) => `source.steps.sign-in.google.${n}` as const),
};

export function RegistrationSteps({
  preset,
  isOpen,
}: {
  readonly preset: Cloud["preset"];
  readonly isOpen: boolean;
}) {
  const { say } = useWords();
  const steps = registrationSteps[preset].map((step) => say(step));
  return <Steps title={say(`source.steps.${preset}`)} steps={steps} isOpen={isOpen} />;
}

export function SignInSteps({ cloud }: { readonly cloud: Cloud }) {
  const { say } = useWords();
  const steps = signInSteps[cloud.preset].map((step) => say(step));
  return (
    <Steps title={say("source.steps.sign-in")} steps={steps} isOpen={false}>
      <CopyField label={say("services.address.oidc")} value={issuerOf(cloud)} />
      <PageLink href="/admin/sign-in" size="sm">
        {say("source.steps.sign-in.open")}
      </PageLink>
    </Steps>
  );
}

/** Microsoft's issuer holds the directory's ID. One of its domains will not do there. */
const issuerOf = (cloud: Cloud): string =>
  cloud.preset === "google"
    ? "https://accounts.google.com"
    : `https://login.microsoftonline.com/${cloud.tenant.includes(".") ? "TENANT-ID" : cloud.tenant.toLowerCase()}/v2.0`;
