// Form for a single sign-on service (CAS, OIDC or SAML): how to reach it, how its users map to Quoin's, and
// the URLs to register with it.
import { Alert, Button, SegmentedControl, Stack } from "@mantine/core";
import { IconAddressBook } from "@tabler/icons-react";
import type { SignInServiceView } from "#features/sign-in/routes/sign-in-services.ts";
import { useApiAction } from "#shared/actions.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { bindParts, useFields } from "#shared/forms/fields.ts";
import { FormFoot, PasswordField, TextField } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { providerKinds } from "#words/choices.ts";
import { VersionedForm } from "../parts/conflict.tsx";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import { TitledNameInput, TitleInput, titleToStore } from "../parts/inputs/name-input.tsx";
import { RemoveButton } from "../parts/remove.tsx";
import { SettingLink } from "../parts/settings/setting-link.tsx";
import { AddressField, type PartProps, SamlFields } from "./provider-fields.tsx";
import { plainTextProps, toDraft, toRequestBody } from "./service-draft.ts";

interface Props {
  readonly service?: SignInServiceView;
  readonly done: () => void;
  /**
   * Called with a newly added single sign-on service, so that the caller can open it for registration and
   * testing.
   */
  readonly added?: (service: SignInServiceView) => void;
}

export function SignInServiceForm({ service, done, added }: Props) {
  const { say } = useWords();
  const form = useFields(toDraft(service));
  const { naming, kind } = form.values;
  const save = useApiAction(
    "PUT /api/v1/sign-in-services/{service}",
    (version: number) => ({
      params: { service: naming.name },
      body: { ...toRequestBody(form.values), title: titleToStore(naming), version },
    }),
    (saved) => (added ? added(saved) : done()),
  );
  return (
    <VersionedForm action={save} stored={service}>
      {service?.problem && <ErrorAlert>{service.problem}</ErrorAlert>}
      <ServiceNameFields form={form} service={service} />
      {kind === "saml" ? <SamlFields form={form} service={service} /> : <AddressField form={form} />}
      {kind === "oidc" && <OidcClientFields form={form} service={service} />}
      {service && <RegistrationUrls service={service} />}
      <UserMatchingFields form={form} />
      {service && <AudienceSwitches form={form} />}
      <FormFoot label={say(service ? "page.save" : "services.add")}>
        {service && <ServiceActions service={service} done={done} />}
      </FormFoot>
    </VersionedForm>
  );
}

/** Switches that say whether the service is offered, and whether it signs in people who have a role. */
function AudienceSwitches({ form }: PartProps) {
  const { say, labelled } = useWords();
  return (
    <>
      <SwitchField label={say("services.offered")} {...form.bind("offered")} />
      <SwitchField
        {...labelled("services.operators")}
        value={form.values.forOperators ?? false}
        change={form.set("forOperators")}
      />
    </>
  );
}

/**
 * Field for the title that users see on the sign-in button. For a new service it also selects the protocol.
 */
function ServiceNameFields({ form, service }: PartProps) {
  const { say, optionsOf } = useWords();
  if (service)
    return (
      <TitleInput
        hint={say("services.name.hint")}
        {...bindParts(form.values.naming, form.set("naming"))("title")}
      />
    );
  return (
    <>
      <TitledNameInput isInAddress {...form.bind("naming")} hint={say("services.name.hint")} />
      <SegmentedControl
        aria-label={say("services.kind")}
        {...form.getInputProps("kind")}
        data={optionsOf("services.kind", providerKinds)}
      />
    </>
  );
}

/** Fields for Quoin's client id and secret at an OpenID provider. */
function OidcClientFields({ form, service }: PartProps) {
  const { say } = useWords();
  return (
    <>
      <TextField label={say("services.client")} {...form.bind("client")} required {...plainTextProps} />
      <PasswordField
        label={say("services.secret")}
        description={service?.secret && say("secret.kept")}
        {...form.bind("secret")}
        maxLength={maxLengthOf("PUT /api/v1/sign-in-services/{service}", "secret")}
      />
    </>
  );
}

/** Shows the box's URLs that the administrator must register with the single sign-on service. */
function RegistrationUrls({ service: { kind, register } }: { readonly service: SignInServiceView }) {
  const { say } = useWords();
  if (!register)
    return (
      <Alert color="yellow" icon={<IconAddressBook aria-hidden />}>
        {say("services.register.name")}
        <SettingLink after="services.register.name" />
      </Alert>
    );
  return (
    <Alert color="teal" icon={<IconAddressBook aria-hidden />} title={say("services.register")}>
      <Stack gap="xs">
        <CopyField label={say(`services.register.${kind}`)} value={register.answer} />
        {kind !== "cas" && <CopyField label={say("services.register.sign-out")} value={register.signOut} />}
        {kind === "saml" && <CopyField label={say("services.register.entity")} value={register.entity} />}
        {kind === "oidc" && (
          <CopyField label={say("services.register.after-sign-out")} value={register.afterSignOut} />
        )}
        <CopyField label={say("services.register.start")} value={register.start} />
      </Stack>
    </Alert>
  );
}

/**
 * Fields that decide how a person who signs in through the single sign-on service is matched to a Quoin user.
 */
function UserMatchingFields({ form }: PartProps) {
  const { say, labelled, optionsOf } = useWords();
  return (
    <AdvancedSection>
      <SelectField
        label={say("services.finds")}
        {...form.bind("finds")}
        data={optionsOf("services.finds", ["login", "email"])}
      />
      <TextField {...labelled("services.attribute")} {...form.bind("attribute")} spellCheck={false} />
      <DomainFields form={form} />
      <SwitchField label={say("services.adds")} {...form.bind("addsPeople")} />
      {(["groups", "department"] as const).map((field) => (
        <TextField
          key={field}
          label={say(`services.${field}`)}
          description={say("services.brought.hint")}
          {...form.bind(`${field}Attribute`)}
          spellCheck={false}
        />
      ))}
      {form.values.kind === "saml" && form.values.signsRequests !== undefined && (
        <SwitchField
          {...labelled("services.signs")}
          {...form.bind("signsRequests")}
          value={form.values.signsRequests}
        />
      )}
    </AdvancedSection>
  );
}

/** Fields for the site's domain, and for who gets in from outside it. */
function DomainFields({ form }: PartProps) {
  const { say, labelled } = useWords();
  const isFenced = form.values.fenced ?? true;
  return (
    <>
      <TextField
        label={say("services.domain")}
        description={form.values.finds === "login" && say("services.domain.hint")}
        {...form.bind("domain")}
        spellCheck={false}
      />
      {form.values.domain !== "" && (
        <SwitchField label={say("services.fenced")} value={isFenced} change={form.set("fenced")} />
      )}
      {form.values.domain !== "" && isFenced && (
        <TextField
          {...labelled("services.other-domains")}
          value={form.values.otherDomains}
          change={form.set("otherDomains")}
          spellCheck={false}
        />
      )}
    </>
  );
}

/** Buttons to test and to remove the sign-on service. */
function ServiceActions({
  service,
  done,
}: {
  readonly service: SignInServiceView;
  readonly done: () => void;
}) {
  const { say } = useWords();
  const { name, title = name, register } = service;
  const params = { service: name };
  const origin = register && new URL(register.start).origin;
  return (
    <>
      {register && (
        <Button component="a" variant="default" href={`/sign-in/${encodeURIComponent(name)}?for=trial`}>
          {say("services.try")}
        </Button>
      )}
      <RemoveButton
        route="DELETE /api/v1/sign-in-services/{service}"
        input={{ params }}
        subject={title}
        sentence={say("services.removed", { name: title })}
        done={done}
      />
      {origin && (
        <Hint className="wraps">
          {origin === location.origin ? say("services.try.hint") : say("services.try.elsewhere", { origin })}
        </Hint>
      )}
    </>
  );
}
