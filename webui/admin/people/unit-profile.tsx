// Profile of a unit: its name, comment, manager, time zone; closed, or deleted while it has no members.
import { Button, Group, MultiSelect, Stack, Switch, Text, Textarea, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useLocation } from "wouter";
import type { UnitDetails, UnitView } from "../../../daemon/features/people/routes/units.ts";
import { useAct } from "../../shared/act.ts";
import { useWords } from "../../shared/words.tsx";
import { clusterAsked } from "../cluster/queries.ts";
import { Anew, ToldOrConflict } from "../parts/conflict.tsx";
import { PersonSelect } from "../parts/person-select.tsx";
import { Remove } from "../parts/remove.tsx";
import { Section } from "../parts/section.tsx";
import { deleteUnit, listAt, setUnit, unitTitle } from "../parts/unit-kinds.ts";

export function UnitProfile({ unit }: { readonly unit: UnitDetails }) {
  const { say } = useWords();
  const [, go] = useLocation();
  const { kind, name, version, members } = unit;
  return (
    <Section title={say("admin.account.profile")}>
      <Anew>{(anew) => <Form unit={unit} anew={anew} />}</Anew>
      {version > 0 && members === 0 && (
        <Group>
          <Remove
            act={() => deleteUnit(kind, name)}
            back={() => setUnit(kind, name, textsOf(unit))}
            sentence={say("unit.removed", { name: unitTitle(unit) })}
            done={() => go(listAt(kind))}
          />
        </Group>
      )}
    </Section>
  );
}

const textsOf = ({ kind, title = "", comment = "", manager, closed, zone = "", boxes = [] }: UnitView) => ({
  title,
  comment,
  closed,
  manager: manager?.login ?? "",
  ...(kind === "site" ? { zone, boxes } : {}),
});

const compared = ["title", "manager", "comment"] as const;

function Form({ unit, anew }: { readonly unit: UnitDetails; readonly anew: () => void }) {
  const { say } = useWords();
  const [seen, setSeen] = useState(unit);
  const [draft, setDraft] = useState(textsOf(unit));
  const put = (part: Partial<typeof draft>): void => setDraft({ ...draft, ...part });
  const isChanged = JSON.stringify(draft) !== JSON.stringify(textsOf(seen));
  const { mutate, error, isPending, isSuccess } = useAct(
    (version: number) => setUnit(unit.kind, unit.name, { ...draft, version }),
    (saved) => {
      setSeen(saved);
      setDraft(textsOf(saved));
    },
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(seen.version);
      }}
    >
      <Stack gap="sm">
        <TextInput
          label={say("unit.title")}
          {...(unitTitle(unit) === unit.name ? {} : { description: unit.name })}
          value={draft.title}
          placeholder={unit.name}
          onChange={(event) => put({ title: event.currentTarget.value })}
          maxLength={200}
          autoComplete="off"
        />
        <PersonSelect
          label={say("unit.manager")}
          chosen={draft.manager === "" ? undefined : draft.manager}
          choose={(manager = "") => put({ manager })}
        />
        <Textarea
          label={say("unit.comment")}
          value={draft.comment}
          onChange={(event) => put({ comment: event.currentTarget.value })}
          maxLength={1000}
          autosize
          minRows={2}
        />
        {unit.kind === "site" && (
          <SiteFields zone={draft.zone ?? ""} boxes={draft.boxes ?? []} change={put} />
        )}
        <Switch
          label={say("unit.closed")}
          description={say("unit.closed.hint")}
          checked={draft.closed}
          onChange={(event) => put({ closed: event.currentTarget.checked })}
        />
        <ToldOrConflict
          error={error}
          fields={compared.map((key) => ({
            label: say(`unit.${key}`),
            mine: draft[key],
            theirs: textsOf(unit)[key],
          }))}
          keep={() => mutate(unit.version)}
          take={anew}
        />
        <Group>
          <Button type="submit" variant="default" loading={isPending} disabled={!isChanged}>
            {say("page.save")}
          </Button>
          {isSuccess && !isChanged && <Text role="status">{say("page.saved")}</Text>}
        </Group>
      </Stack>
    </form>
  );
}

interface SiteProps {
  readonly zone: string;
  readonly boxes: readonly string[];
  readonly change: (part: { readonly zone?: string; readonly boxes?: string[] }) => void;
}

function SiteFields({ zone, boxes, change }: SiteProps) {
  const { say, language } = useWords();
  const { data } = useQuery(clusterAsked(language));
  const known = data?.boxes.map(({ id, name }) => ({ value: id, label: name })) ?? [];
  return (
    <>
      <TextInput
        label={say("unit.zone")}
        description={say("unit.zone.hint")}
        value={zone}
        onChange={(event) => change({ zone: event.currentTarget.value })}
        maxLength={64}
        autoComplete="off"
      />
      <MultiSelect
        label={say("unit.boxes")}
        value={[...boxes]}
        onChange={(chosen) => change({ boxes: chosen })}
        data={[
          ...known,
          ...boxes.flatMap((id) =>
            known.some(({ value }) => value === id) ? [] : [{ value: id, label: id }],
          ),
        ]}
        clearable
        clearButtonProps={{ "aria-label": say("admin.clear") }}
      />
    </>
  );
}
