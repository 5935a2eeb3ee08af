// The user's profile: name, email address, language, and whether a card releases jobs automatically.
import { Button, Group, Select, Switch, Text, TextInput } from "@mantine/core";
import { useForm } from "@mantine/form";
import { useQueryClient } from "@tanstack/react-query";
import type { MeView } from "../../daemon/features/people/routes/me.ts";
import { type OwnField, ownFields, personFields } from "../../daemon/words/person-fields.ts";
import { useApiAction } from "../shared/actions.ts";
import { LanguageChoice } from "../shared/language-choice.tsx";
import { setAnswer } from "../shared/queries.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { CollapsibleSection } from "./collapsible-section.tsx";

export function Profile({ me }: { readonly me: MeView }) {
  const { say } = useWords();
  const client = useQueryClient();
  const change = useApiAction(
    "PATCH /api/v1/me",
    (
      body: Partial<Pick<MeView, "release" | "titlesHidden" | "moreTime" | OwnField>> & {
        language?: "fr" | "en";
      },
    ) => ({ body }),
    { onSuccess: (updated: MeView) => setAnswer(client, "GET /api/v1/me", updated), refetch: false },
  );
  return (
    <CollapsibleSection title={say("portal.mine")}>
      <Text c="dimmed" size="sm" dir="auto">
        {[me.name, me.login, me.department].filter((part) => part !== undefined).join(" · ")}
      </Text>
      {ownFields.map((field) => (
        <OwnFieldForm
          key={field}
          field={field}
          saved={me[field] ?? ""}
          isSaving={change.isPending}
          save={(value) => change.mutate({ [field]: value })}
        />
      ))}
      <LanguageChoice chosen={(language) => change.mutate({ language })} />
      <Select
        label={say("portal.mine.release")}
        description={me.release === "manual" ? say("portal.mine.release.manual.hint") : undefined}
        value={me.release}
        allowDeselect={false}
        data={(["default", "manual", "automatic"] as const).map((value) => ({
          value,
          label: say(`portal.mine.release.${value}`),
        }))}
        onChange={(release) => release !== null && change.mutate({ release: release as MeView["release"] })}
      />
      <Switch
        label={say("portal.mine.titles")}
        checked={me.titlesHidden}
        onChange={(event) => change.mutate({ titlesHidden: event.currentTarget.checked })}
      />
      <Switch
        label={say("portal.mine.time")}
        checked={me.moreTime}
        onChange={(event) => change.mutate({ moreTime: event.currentTarget.checked })}
      />
      <ProblemNotice error={change.error} />
    </CollapsibleSection>
  );
}

interface OwnFieldFormProps {
  readonly field: OwnField;
  readonly saved: string;
  readonly isSaving: boolean;
  readonly save: (value: string) => void;
}

function OwnFieldForm({ field, saved, isSaving, save }: OwnFieldFormProps) {
  const { say } = useWords();
  const form = useForm({ initialValues: { value: saved } });
  const { value } = form.values;
  const { kind, maxLength } = personFields[field];
  return (
    <form onSubmit={form.onSubmit(() => save(value.trim()))}>
      <Group align="flex-end">
        <TextInput
          flex={1}
          label={say(`portal.mine.${field}`)}
          description={say(`portal.mine.${field}.hint`)}
          {...form.getInputProps("value")}
          maxLength={maxLength}
          {...(kind === "email" ? { type: "email", autoComplete: "email" } : {})}
        />
        <Button type="submit" variant="default" disabled={value.trim() === saved} loading={isSaving}>
          {say("page.save")}
        </Button>
      </Group>
    </form>
  );
}
