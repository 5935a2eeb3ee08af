// Form for the establishment's name and logo, in the settings and in the first run.
import { Button, FileButton, Group, Input, Paper, Skeleton, Text, TextInput } from "@mantine/core";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useRef } from "react";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import { useApiAction } from "#shared/actions.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { establishmentQuery, Mark } from "#shared/layout/establishment-mark.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { setAnswer } from "#shared/queries.ts";
import { defined } from "#words/defined.ts";
import { sayAt } from "#words/index.ts";
import type { PlaceKind } from "#words/place-kinds.ts";
import { maxLogoFileMegabytes, type ScaledLogo, scaleLogoFile } from "./logo-file.ts";

const maxLineLength = maxLengthOf("PUT /api/v1/establishment", "name");

interface Props {
  /** The brief form has no submit button. The page provides one whose `form` attribute is this id. */
  readonly id?: string;
  /** Shows the name and the logo on one line, in the words of this kind of place. */
  readonly briefFor?: PlaceKind;
  readonly onSaved?: () => void;
}

interface Values {
  readonly name: string;
  readonly subtitle: string;
  /** Absent until it is typed in. */
  readonly streetAddress?: string;
  /** Undefined keeps the saved logo, and null removes it. */
  readonly logo: ScaledLogo | null | undefined;
  readonly version: number;
}

const toValues = ({ name = "", subtitle = "", streetAddress, version }: EstablishmentView): Values => ({
  name,
  subtitle,
  ...defined({ streetAddress }),
  logo: undefined,
  version,
});

export function EstablishmentForm(props: Props) {
  const { data, error, isFetchedAfterMount } = useQuery({ ...establishmentQuery, refetchOnMount: "always" });
  if (data && isFetchedAfterMount) return <LoadedForm {...props} saved={data} />;
  return error ? <ProblemNotice error={error} /> : <Skeleton h={props.briefFor ? 56 : 320} maw={520} />;
}

function useLogoChoice(form: Fields<Values>, hasLogo: boolean) {
  const { say } = useWords();
  const resetFile = useRef<() => void>(null);
  const scaling = useMutation({
    mutationFn: scaleLogoFile,
    networkMode: "always",
    onSuccess: (logo) => form.setFieldValue("logo", logo),
    onError: () => form.setFieldError("logo", say("establishment.logo.unreadable")),
  });
  const chooseFile = (file: File | null): void => {
    resetFile.current?.();
    if (!file) return;
    if (file.size <= maxLogoFileMegabytes * 1_000_000) scaling.mutate(file);
    else form.setFieldError("logo", say("establishment.logo.too-large", { n: maxLogoFileMegabytes }));
  };
  const logoButtons = (
    <Group gap="xs" mt={4}>
      <FileButton onChange={chooseFile} resetRef={resetFile} accept="image/*">
        {(button) => (
          <Button variant="default" loading={scaling.isPending} {...button}>
            {say(hasLogo ? "establishment.logo.replace" : "establishment.logo.choose")}
          </Button>
        )}
      </FileButton>
      {hasLogo && (
        <Button variant="subtle" onClick={() => form.setFieldValue("logo", null)}>
          {say("establishment.logo.remove")}
        </Button>
      )}
    </Group>
  );
  return { logoButtons, isScaling: scaling.isPending };
}

function useEstablishmentFields(saved: EstablishmentView, onSaved: Props["onSaved"]) {
  const { say } = useWords();
  const client = useQueryClient();
  const form = useFields<Values>(toValues(saved), {
    validate: { name: (name) => (name.trim() === "" ? say("establishment.name.needed") : null) },
  });
  const save = useApiAction(
    "PUT /api/v1/establishment",
    ({ logo, ...rest }: Values) => ({
      body: { ...rest, ...(logo === undefined ? {} : { logo: logo?.url.split(",")[1] ?? null }) },
    }),
    (establishment) => {
      setAnswer(client, "GET /api/v1/establishment", establishment);
      form.setValues(toValues(establishment));
      form.resetDirty(toValues(establishment));
      onSaved?.();
    },
  );
  return { form, save };
}

function LoadedForm({ saved, id, briefFor, onSaved }: Props & { readonly saved: EstablishmentView }) {
  const { say, language, labelled } = useWords();
  const { form, save } = useEstablishmentFields(saved, onSaved);
  const { name, subtitle, logo: newLogo } = form.values;
  const logo = newLogo === undefined ? saved.logo : (newLogo ?? undefined);
  const nameField = (
    <TextInput
      flex="1 1 auto"
      label={sayAt(briefFor ?? saved.vocabulary, language, "establishment.name")}
      placeholder={sayAt(briefFor ?? saved.vocabulary, language, "establishment.name.example")}
      maxLength={maxLineLength}
      autoComplete="organization"
      {...form.getInputProps("name")}
    />
  );
  const { logoButtons, isScaling } = useLogoChoice(form, logo !== undefined);
  if (briefFor)
    return (
      // The rest of the step changes the same record, so the version is the one that was read last.
      <Form
        action={save}
        onSubmit={form.onSubmit((values) => save.mutate({ ...values, version: saved.version }))}
        id={id}
        gap="xs"
      >
        <Group gap="xs" align="flex-end">
          {nameField}
          {logo && <img src={logo.url} alt={say("establishment.logo")} height={32} />}
          {logoButtons}
        </Group>
        {form.errors["logo"] && <Input.Error role="alert">{form.errors["logo"]}</Input.Error>}
        <ProblemNotice error={save.error} />
      </Form>
    );
  return (
    <Form action={save} onSubmit={form.onSubmit((values) => save.mutate(values))} maw={520}>
      {nameField}
      <TextInput
        label={say("establishment.subtitle")}
        placeholder={say("establishment.subtitle.example")}
        maxLength={maxLineLength}
        {...form.getInputProps("subtitle")}
      />
      <TextInput
        label={say("establishment.street")}
        maxLength={maxLineLength}
        {...form.getInputProps("streetAddress")}
        value={form.values.streetAddress ?? ""}
      />
      <Input.Wrapper
        {...labelled("establishment.logo")}
        labelElement="div"
        error={form.errors["logo"]}
        errorProps={{ role: "alert" }}
      >
        {logoButtons}
      </Input.Wrapper>
      {(name.trim() !== "" || logo) && (
        <Paper withBorder p="md" role="group" aria-label={say("establishment.preview")}>
          <Mark establishment={{ name, subtitle, ...defined({ logo }) }} size={56} isStacked />
        </Paper>
      )}
      <ProblemNotice error={save.error} />
      <Group gap="sm">
        <SubmitButton disabled={isScaling}>{say("page.save")}</SubmitButton>
        <Text role="status" c="dimmed">
          {save.isSuccess && !form.isDirty() && say("establishment.saved")}
        </Text>
      </Group>
    </Form>
  );
}
