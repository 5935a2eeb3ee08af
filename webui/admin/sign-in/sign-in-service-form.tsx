// Form of a sign-in service: how it is reached, whom it names, and what it has to know of the boxes.
import {
  Alert,
  Anchor,
  Button,
  Group,
  PasswordInput,
  SegmentedControl,
  Select,
  Stack,
  Switch,
  Text,
  Textarea,
  TextInput,
} from "@mantine/core";
import { IconAddressBook } from "@tabler/icons-react";
import { useState } from "react";
import { Link } from "wouter";
import type { SignInServiceView } from "../../../daemon/features/sign-in/routes/sign-in-services.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { useWords } from "../../shared/words.tsx";
import { Advanced } from "../parts/advanced.tsx";
import { ToldOrConflict } from "../parts/conflict.tsx";
import { type NameAndTitle, TitledNameInput, titleOf } from "../parts/name-input.tsx";
import { Remove } from "../parts/remove.tsx";

type Kind = SignInServiceView["kind"];

interface Props {
  readonly service?: SignInServiceView;
  readonly done: () => void;
  /** Opens a service that has just been added: it has to be registered and tried. */
  readonly added?: (service: SignInServiceView) => void;
  /** Begins it again with what the box has by now. */
  readonly anew?: () => void;
}

const draftOf = (service: SignInServiceView | undefined) => ({
  kind: service?.kind ?? ("cas" as Kind),
  address: service?.address ?? "",
  client: service?.client ?? "",
  secret: "",
  metadata: "",
  certificate: service?.certificate ?? "",
  signOut: service?.signOut ?? "",
  attribute: service?.attribute ?? "",
  finds: service?.finds ?? "login",
  domain: service?.domain ?? "",
  addsPeople: service?.addsPeople ?? false,
  offered: service?.offered ?? false,
});
type Draft = ReturnType<typeof draftOf>;

/** Fields that a protocol has; empty ones of another are not sent. */
function bodyOf({ secret, metadata, client, certificate, signOut, ...draft }: Draft) {
  const { address, ...rest } = draft;
  if (draft.kind === "cas") return draft;
  if (draft.kind === "oidc") return { ...draft, client, ...(secret === "" ? {} : { secret }) };
  return metadata === "" ? { ...draft, certificate, signOut } : { ...rest, metadata };
}

export function SignInServiceForm({ service, done, added, anew }: Props) {
  const { say } = useWords();
  const [naming, setNaming] = useState<NameAndTitle>({
    name: service?.name ?? "",
    title: service?.title ?? "",
  });
  const [draft, setDraft] = useState(draftOf(service));
  const put = (part: Partial<Draft>): void => setDraft((before) => ({ ...before, ...part }));
  const [version] = useState(service?.version ?? 0);
  const { mutate, error, isPending } = useAct(
    (seen: number) =>
      ask("PUT /api/v1/sign-in-services/{service}", {
        params: { service: naming.name },
        body: { ...bodyOf(draft), title: titleOf(naming), version: seen },
      }),
    (saved) => (added ? added(saved) : done()),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(version);
      }}
    >
      <Stack>
        <Name naming={naming} setNaming={setNaming} draft={draft} put={put} isNew={!service} />
        <Reach draft={draft} put={put} hasSecret={service?.secret ?? false} />
        {service && <Register service={service} />}
        <People draft={draft} put={put} />
        {service && (
          <Switch
            label={say("services.offered")}
            checked={draft.offered}
            onChange={(event) => put({ offered: event.currentTarget.checked })}
          />
        )}
        <ToldOrConflict
          error={error}
          fields={[]}
          keep={() => mutate(service?.version ?? 0)}
          take={() => anew?.()}
        />
        <Group>
          <Button type="submit" loading={isPending}>
            {say(service ? "page.save" : "services.add")}
          </Button>
          {service && <ServiceActs service={service} done={done} />}
        </Group>
      </Stack>
    </form>
  );
}

interface PartProps {
  readonly draft: Draft;
  readonly put: (part: Partial<Draft>) => void;
}

interface NameProps extends PartProps {
  readonly naming: NameAndTitle;
  readonly setNaming: (naming: NameAndTitle) => void;
  readonly isNew: boolean;
}

/** Name on the button; a new service gets its protocol with it. */
function Name({ naming, setNaming, draft, put, isNew }: NameProps) {
  const { say } = useWords();
  if (!isNew)
    return (
      <TextInput
        label={say("place.title")}
        description={say("services.name.hint")}
        value={naming.title}
        onChange={(event) => setNaming({ ...naming, title: event.currentTarget.value })}
        maxLength={64}
        autoComplete="off"
      />
    );
  return (
    <>
      <TitledNameInput value={naming} change={setNaming} hint={say("services.name.hint")} />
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

const plainText = { autoComplete: "off", spellCheck: false, withAsterisk: false } as const;

/** Address and secrets by which the box reaches the service, and believes it. */
function Reach({ draft, put, hasSecret }: PartProps & { readonly hasSecret: boolean }) {
  const { say } = useWords();
  const { kind } = draft;
  const isDescribed = kind === "saml" && draft.metadata !== "";
  return (
    <>
      {kind === "saml" && (
        <Textarea
          label={say("services.metadata")}
          description={say("services.metadata.hint")}
          value={draft.metadata}
          onChange={(event) => put({ metadata: event.currentTarget.value })}
          autosize
          minRows={2}
          maxRows={6}
          spellCheck={false}
        />
      )}
      {!isDescribed && (
        <TextInput
          label={say(`services.address.${kind}`)}
          placeholder="https://"
          value={draft.address}
          onChange={(event) => put({ address: event.currentTarget.value })}
          type="url"
          maxLength={1024}
          required
          {...plainText}
        />
      )}
      {kind === "oidc" && <Client draft={draft} put={put} hasSecret={hasSecret} />}
      {kind === "saml" && !isDescribed && <Signature draft={draft} put={put} />}
    </>
  );
}

/** Account of the boxes at an OpenID provider. */
function Client({ draft, put, hasSecret }: PartProps & { readonly hasSecret: boolean }) {
  const { say } = useWords();
  return (
    <>
      <TextInput
        label={say("services.client")}
        value={draft.client}
        onChange={(event) => put({ client: event.currentTarget.value })}
        maxLength={256}
        required
        {...plainText}
      />
      <PasswordInput
        label={say("services.secret")}
        {...(hasSecret ? { description: say("services.secret.kept") } : {})}
        value={draft.secret}
        onChange={(event) => put({ secret: event.currentTarget.value })}
        maxLength={4000}
        autoComplete="new-password"
      />
    </>
  );
}

/** Certificate of a SAML provider, and its sign-out page. */
function Signature({ draft, put }: PartProps) {
  const { say } = useWords();
  return (
    <>
      <Textarea
        label={say("services.certificate")}
        value={draft.certificate}
        onChange={(event) => put({ certificate: event.currentTarget.value })}
        autosize
        minRows={2}
        maxRows={6}
        required
        {...plainText}
      />
      <TextInput
        label={say("services.sign-out")}
        value={draft.signOut}
        onChange={(event) => put({ signOut: event.currentTarget.value })}
        type="url"
        maxLength={1024}
        {...plainText}
      />
    </>
  );
}

/** Addresses of the boxes, to be copied to the service. */
function Register({ service: { kind, register } }: { readonly service: SignInServiceView }) {
  const { say } = useWords();
  if (!register)
    return (
      <Alert color="yellow" icon={<IconAddressBook aria-hidden />}>
        {say("services.register.name")}{" "}
        <Anchor component={Link} href="/admin/settings">
          {say("services.register.settings")}
        </Anchor>
      </Alert>
    );
  return (
    <Alert color="teal" icon={<IconAddressBook aria-hidden />} title={say("services.register")}>
      <Stack gap="xs">
        <Copied label={say(`services.register.${kind}`)} value={register.answer} />
        {kind !== "cas" && <Copied label={say("services.register.sign-out")} value={register.signOut} />}
        {kind === "saml" && <Copied label={say("services.register.entity")} value={register.entity} />}
      </Stack>
    </Alert>
  );
}

/** Rules by which an answer finds its person. */
function People({ draft, put }: PartProps) {
  const { say } = useWords();
  return (
    <Advanced>
      <Select
        label={say("services.finds")}
        value={draft.finds}
        onChange={(finds) => finds && put({ finds: finds as Draft["finds"] })}
        allowDeselect={false}
        data={(["login", "email"] as const).map((value) => ({
          value,
          label: say(`services.finds.${value}`),
        }))}
      />
      <TextInput
        label={say("services.attribute")}
        description={say("services.attribute.hint")}
        value={draft.attribute}
        onChange={(event) => put({ attribute: event.currentTarget.value })}
        maxLength={256}
        spellCheck={false}
      />
      {draft.finds === "login" && (
        <TextInput
          label={say("services.domain")}
          description={say("services.domain.hint")}
          value={draft.domain}
          onChange={(event) => put({ domain: event.currentTarget.value })}
          maxLength={253}
          spellCheck={false}
        />
      )}
      <Switch
        label={say("services.adds")}
        checked={draft.addsPeople}
        onChange={(event) => put({ addsPeople: event.currentTarget.checked })}
      />
    </Advanced>
  );
}

/** Trial and removal. A secret is not told to pages, so a service that had one comes back without it. */
function ServiceActs({ service, done }: { readonly service: SignInServiceView; readonly done: () => void }) {
  const { say } = useWords();
  const { name, title = name, register, version: _version, secret: _secret, ...body } = service;
  const params = { service: name };
  return (
    <>
      {register && (
        <Button component="a" variant="default" href={`/sign-in/${encodeURIComponent(name)}?for=trial`}>
          {say("services.try")}
        </Button>
      )}
      <Remove
        act={() => ask("DELETE /api/v1/sign-in-services/{service}", { params })}
        back={() => ask("PUT /api/v1/sign-in-services/{service}", { params, body: { ...body, title } })}
        sentence={say("services.removed", { name: title })}
        done={done}
      />
      {register && (
        <Text size="sm" c="dimmed">
          {say("services.try.hint")}
        </Text>
      )}
    </>
  );
}
