// Lists the members of a site, group, department or activity. Members are added one at a time and removed in
// bulk, and all bulk user actions are available.
import { Button, Group, Stack } from "@mantine/core";
import { IconUserMinus, IconUserPlus } from "@tabler/icons-react";
import { useState } from "react";
import type { UnitView } from "#features/people/routes/units.ts";
import type { MatchedUser } from "#features/people/routes/users.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { defined } from "#words/defined.ts";
import { ActivityOffer } from "../parts/activity-offer.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { describeOutcome } from "../parts/lists/bulk-result.ts";
import { Allowed } from "../parts/permissions.tsx";
import { usePersonName } from "../parts/person-name.ts";
import { undoOf } from "../parts/undo.ts";
import { unitTitle } from "../parts/unit-kinds.ts";
import { ActPreviewList, useActPreview } from "./act-preview.tsx";
import { PeopleList } from "./people-list.tsx";

type MembershipAction = "join" | "leave";

export function UnitMembers({ unit }: { readonly unit: UnitView }) {
  const { say } = useWords();
  return (
    <>
      {!unit.closed && (
        <Allowed to="people.change">
          <AddMemberForm unit={unit} />
        </Allowed>
      )}
      {unit.kind === "activity" && <ActivityOffer activity={unit.name} />}
      <PeopleList
        name={say("unit.members")}
        narrow={{ [unit.kind]: unit.name }}
        seldom={["reserved", "cards", "role", unit.kind === "department" ? "department" : "groups"]}
        empty="unit.members.none"
        actions={(chosen, done) => (
          <Allowed to="people.change">
            <RemoveMembersButton unit={unit} chosen={chosen} done={done} />
          </Allowed>
        )}
      />
    </>
  );
}

/** Adds users to a site, group, department or activity, or removes them from it, and offers an undo. */
function useMembership({ kind, name, title }: UnitView, done: () => void, asks = false) {
  const words = useWords();
  const unitLabel = unitTitle({ name, ...defined({ title }) });
  const send = (act: MembershipAction, users: readonly string[], key: string) =>
    callApi("POST /api/v1/users/acts", {
      body: { users: [...users], what: { act, kind, unit: name, asks } },
      key,
    });
  return useAction(
    ({ act, users }: { readonly act: MembershipAction; readonly users: readonly string[] }, key) =>
      send(act, users, key),
    {
      onSuccess: done,
      toast: (result, { act }) => ({
        sentence: describeOutcome(words, result, (n) =>
          words.say(act === "join" ? "unit.joined" : "unit.left", { n, unit: unitLabel }),
        ),
        undo: undoOf(result),
      }),
      retries: true,
    },
  );
}

function AddMemberForm({ unit }: { readonly unit: UnitView }) {
  const { say } = useWords();
  const [login, setLogin] = useState<string>();
  const [asks, setAsks] = useState(unit.kind === "activity");
  const { mutate, error, isPending } = useMembership(unit, () => setLogin(undefined), asks);
  const name = usePersonName(login);
  const add = async (memberLogin: string): Promise<void> => {
    const { id } = await callApi("GET /api/v1/users/{login}", { params: { login: memberLogin } });
    mutate({ act: "join", users: [id] });
  };
  return (
    <>
      <Group align="flex-end" gap="xs">
        <PersonSelect label={say("unit.member.add")} chosen={login} choose={setLogin} />
        <Button
          variant="default"
          leftSection={<IconUserPlus aria-hidden />}
          loading={isPending}
          disabled={login === undefined}
          onClick={() => login !== undefined && void add(login)}
        >
          {say("unit.member.add.act", { name })}
        </Button>
      </Group>
      {unit.kind === "activity" && (
        <SwitchField
          label={say("activity.optional")}
          description={say(asks ? "activity.optional.yes" : "activity.optional.no")}
          value={asks}
          change={setAsks}
        />
      )}
      <ProblemNotice error={error} />
    </>
  );
}

interface RemoveProps {
  readonly unit: UnitView;
  readonly chosen: readonly MatchedUser[];
  readonly done: () => void;
}

function RemoveMembersButton({ unit, chosen, done }: RemoveProps) {
  const { say } = useWords();
  const [isOpen, setOpen] = useState(false);
  const close = (): void => {
    setOpen(false);
    done();
  };
  const { mutate, error, isPending } = useMembership(unit, close);
  const preview = useActPreview(
    chosen,
    isOpen && !isPending ? { act: "leave", kind: unit.kind, unit: unit.name } : undefined,
  );
  if (chosen.length === 0) return null;
  const label = (n: number): string => say("unit.leave", { n, unit: unitTitle(unit) });
  const users = preview.preview?.changed.map(({ id }) => id) ?? [];
  const act = label(preview.isReady ? users.length : chosen.length);
  return (
    <>
      <Button variant="default" leftSection={<IconUserMinus aria-hidden />} onClick={() => setOpen(true)}>
        {label(chosen.length)}
      </Button>
      <Aside title={label(chosen.length)} opened={isOpen} close={() => setOpen(false)}>
        <Stack>
          <ActPreviewList {...preview} />
          <ProblemNotice error={error} />
          <Button
            loading={isPending}
            disabled={!preview.isReady}
            variant={preview.isHarmful ? "default" : "filled"}
            onClick={() => mutate({ act: "leave", users })}
          >
            {preview.isHarmful ? say("consequences.anyway", { act }) : act}
          </Button>
        </Stack>
      </Aside>
    </>
  );
}
