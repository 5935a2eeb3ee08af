// Form for a single sign-on service (CAS, OIDC or SAML): how to reach it, how its users map to Quoin's, and
// the URLs to register with it.
import { Alert, Button, SegmentedControl, Stack } from "@mantine/core";
import { IconAddressBook } from "@tabler/icons-react";
import type { SignInServiceView } from "../../../daemon/features/sign-in/routes/sign-in-services.ts";
import { useApiAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { SwitchField } from "../../shared/choices.tsx";
import { CopyField } from "../../shared/copy-field.tsx";
import { bindParts, useFields } from "../../shared/fields.ts";
import { FormFoot, PasswordField, TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { SelectField } from "../../shared/select-field.tsx";
import { Hint } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { AdvancedSection } from "../parts/advanced.tsx";
import { VersionedForm } from "../parts/conflict.tsx";
import { type NameAndTitle, TitledNameInput, TitleInput, titleToStore } from "../parts/name-input.tsx";
import { RemoveButton } from "../parts/remove.tsx";
import { AddressField, SamlFields } from "./provider-fields.tsx";
import { type Draft, type PartProps, plainTextProps, toDraft, toRequestBody } from "./service-draft.ts";
import { SettingLink } from "../parts/setting-link.tsx";

type Kind = SignInServiceView["kind"];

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
  const form = useFields<{ naming: NameAndTitle; draft: Draft }>({
    naming: { name: service?.name ?? "", title: service?.title ?? "" },
    draft: toDraft(service),
  });
  const { naming, draft } = form.values;
  const setNaming = (typed: NameAndTitle): void => form.setFieldValue("naming", typed);
  const put = (part: Partial<Draft>): void =>
    form.setFieldValue("draft", (previous) => ({ ...previous, ...part }));
  const save = useApiAction(
    "PUT /api/v1/sign-in-services/{service}",
    (version: number) => ({
      params: { service: naming.name },
      body: { ...toRequestBody(draft), title: titleToStore(naming), version },
    }),
    (saved) => (added ? added(saved) : done()),
  );
  return (
    <VersionedForm action={save} stored={service}>
      <ServiceNameFields naming={naming} setNaming={setNaming} draft={draft} put={put} isNew={!service} />
      <ConnectionFields draft={draft} put={put} service={service} />
      {service && <RegistrationUrls service={service} />}
      <UserMatchingFields draft={draft} put={put} />
      {service && <AudienceSwitches draft={draft} put={put} />}
      <FormFoot label={say(service ? "page.save" : "services.add")}>
        {service && <ServiceActions service={service} done={done} />}
      </FormFoot>
    </VersionedForm>
  );
}

/** Switches that say whether the service is offered, and whether it signs in people who have a role. */
function AudienceSwitches({ draft, put }: PartProps) {
  const { say } = useWords();
  const bind = bindParts(draft, put);
  return (
    <>
      <SwitchField label={say("services.offered")} {...bind("offered")} />
      <SwitchField
        label={say("services.operators")}
        description={say("services.operators.hint")}
        {...bind("forOperators")}
      />
    </>
  );
}

interface ServiceNameFieldsProps extends PartProps {
  readonly naming: NameAndTitle;
  readonly setNaming: (naming: NameAndTitle) => void;
  readonly isNew: boolean;
}

/**
 * Field for the title that users see on the sign-in button. For a new service it also selects the protocol.
 */
function ServiceNameFields({ naming, setNaming, draft, put, isNew }: ServiceNameFieldsProps) {
  const { say } = useWords();
  if (!isNew)
    return (
      <TitleInput
        hint={say("services.name.hint")}
        value={naming.title}
        change={(title) => setNaming({ ...naming, title })}
      />
    );
  return (
    <>
      <TitledNameInput isInAddress value={naming} change={setNaming} hint={say("services.name.hint")} />
      <SegmentedControl
        aria-label={say("services.kind")}
        value={draft.kind}
        onChange={(kind) => put({ kind: kind as Kind })}
        data={(["cas", "oidc", "saml"] as const).map((value) => ({
          value,
          label: say(`services.kind.${value}`),
        }))}
      />
    </>
  );
}

/** Fields for the service's URL and for the secret or certificate that secures the exchange. */
function ConnectionFields({
  draft,
  put,
  service,
}: PartProps & { readonly service: SignInServiceView | undefined }) {
  const { kind } = draft;
  if (kind === "saml") return <SamlFields draft={draft} put={put} service={service} />;
  return (
    <>
      <AddressField draft={draft} put={put} />
      {kind === "oidc" && <OidcClientFields draft={draft} put={put} hasSecret={service?.secret ?? false} />}
    </>
  );
}

/** Fields for Quoin's client id and secret at an OpenID provider. */
function OidcClientFields({ draft, put, hasSecret }: PartProps & { readonly hasSecret: boolean }) {
  const { say } = useWords();
  const bind = bindParts(draft, put);
  return (
    <>
      <TextField
        label={say("services.client")}
        {...bind("client")}
        data-path="client"
        required
        {...plainTextProps}
      />
      <PasswordField
        label={say("services.secret")}
        {...(hasSecret ? { description: say("services.secret.kept") } : {})}
        {...bind("secret")}
        maxLength={maxLengthOf("PUT /api/v1/sign-in-services/{service}", "secret")}
        autoComplete="new-password"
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
function UserMatchingFields({ draft, put }: PartProps) {
  const { say } = useWords();
  const bind = bindParts(draft, put);
  return (
    <AdvancedSection>
      <SelectField
        label={say("services.finds")}
        {...bind("finds")}
        data={(["login", "email"] as const).map((value) => ({
          value,
          label: say(`services.finds.${value}`),
        }))}
      />
      <TextField
        label={say("services.attribute")}
        description={say("services.attribute.hint")}
        {...bind("attribute")}
        data-path="attribute"
        spellCheck={false}
      />
      <DomainFields draft={draft} put={put} />
      <SwitchField label={say("services.adds")} {...bind("addsPeople")} />
      {(["groups", "department"] as const).map((field) => (
        <TextField
          key={field}
          label={say(`services.${field}`)}
          description={say("services.brought.hint")}
          value={draft[`${field}Attribute`]}
          change={(text) => put({ [`${field}Attribute`]: text })}
          maxLength={maxLengthOf("PUT /api/v1/sign-in-services/{service}", "groupsAttribute")}
          spellCheck={false}
        />
      ))}
      {draft.kind === "saml" && draft.signsRequests !== undefined && (
        <SwitchField
          label={say("services.signs")}
          description={say("services.signs.hint")}
          {...bind("signsRequests")}
          value={draft.signsRequests}
        />
      )}
    </AdvancedSection>
  );
}

/** Fields for the site's domain, and for who gets in from outside it. */
function DomainFields({ draft, put }: PartProps) {
  const { say } = useWords();
  const isFenced = draft.fenced ?? draft.domain !== draft.savedDomain;
  const bind = bindParts(draft, put);
  return (
    <>
      <TextField
        label={say("services.domain")}
        description={draft.finds === "login" && say("services.domain.hint")}
        {...bind("domain")}
        data-path="domain"
        spellCheck={false}
      />
      {draft.domain !== "" && (
        <SwitchField label={say("services.fenced")} value={isFenced} change={(fenced) => put({ fenced })} />
      )}
      {draft.domain !== "" && isFenced && (
        <TextField
          label={say("services.other-domains")}
          description={say("services.other-domains.hint")}
          {...bind("otherDomains")}
          spellCheck={false}
        />
      )}
    </>
  );
}

/**
 * Buttons to test and to remove the sign-on service. The browser never receives the service's secret, so
 * undoing a removal restores the service without its secret.
 */
function ServiceActions({
  service,
  done,
}: {
  readonly service: SignInServiceView;
  readonly done: () => void;
}) {
  const { say } = useWords();
  const {
    name,
    title = name,
    register,
    version: _version,
    secret: _secret,
    metadataRead: _read,
    ...body
  } = service;
  const params = { service: name };
  return (
    <>
      {register && (
        <Button component="a" variant="default" href={`/sign-in/${encodeURIComponent(name)}?for=trial`}>
          {say("services.try")}
        </Button>
      )}
      <RemoveButton
        act={() => callApi("DELETE /api/v1/sign-in-services/{service}", { params })}
        back={() => callApi("PUT /api/v1/sign-in-services/{service}", { params, body: { ...body, title } })}
        sentence={say("services.removed", { name: title })}
        done={done}
      />
      {register && <Hint>{say("services.try.hint")}</Hint>}
    </>
  );
}
