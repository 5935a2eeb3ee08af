// Members of a unit: added one by one, removed together, with every act on people at hand.
import { Button, Group } from "@mantine/core";
import { IconUserMinus, IconUserPlus } from "@tabler/icons-react";
import { useState } from "react";
import type { UnitView } from "../../../daemon/features/people/routes/units.ts";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask, newKey } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { outcomeOf } from "../parts/outcome.ts";
import { PeopleList } from "./people-list.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { PersonSelect } from "../parts/person-select.tsx";
import { unitTitle } from "../parts/unit-kinds.ts";

type Act = "join" | "leave";

export function UnitMembers({ unit }: { readonly unit: UnitView }) {
  const { say } = useWords();
  return (
    <>
      {!unit.closed && (
        <Allowed to="people.change">
          <AddMember unit={unit} />
        </Allowed>
      )}
      <PeopleList
        name={say("unit.members")}
        narrow={{ [unit.kind]: unit.name }}
        seldom={["reserved", "cards", "role", unit.kind === "department" ? "department" : "groups"]}
        empty={{ title: say("unit.members.none"), hint: say("unit.members.none.hint") }}
        tools={(chosen, done) => (
          <Allowed to="people.change">
            <RemoveMembers unit={unit} chosen={chosen} done={done} />
          </Allowed>
        )}
      />
    </>
  );
}

/** Adds people to a unit or removes them, and offers the undo. */
function useMembership({ kind, name, title }: UnitView, done: () => void) {
  const words = useWords();
  const undo = useUndo();
  const shown = unitTitle({ name, ...defined({ title }) });
  const send = (act: Act, users: readonly string[], key: string) =>
    ask("POST /api/v1/users/acts", { body: { users: [...users], what: { act, kind, unit: name } }, key });
  return useMoneyAct(
    ({ act, users }: { readonly act: Act; readonly users: readonly string[] }, key) => send(act, users, key),
    (came, { act }) => {
      const back = newKey();
      undo({
        sentence: outcomeOf(words, came, (n) =>
          words.say(act === "join" ? "unit.joined" : "unit.left", { n, unit: shown }),
        ),
        undo:
          came.done.length === 0 ? undefined : () => send(act === "join" ? "leave" : "join", came.done, back),
      });
      done();
    },
  );
}

function AddMember({ unit }: { readonly unit: UnitView }) {
  const { say } = useWords();
  const [login, setLogin] = useState<string>();
  const { mutate, error, isPending } = useMembership(unit, () => setLogin(undefined));
  const add = async (who: string): Promise<void> => {
    const { id } = await ask("GET /api/v1/users/{login}", { params: { login: who } });
    mutate({ act: "join", users: [id] });
  };
  return (
    <>
      <Group align="flex-end" gap="xs">
        <PersonSelect label={say("unit.member.add")} chosen={login} choose={setLogin} />
        <Button
          variant="default"
          leftSection={<IconUserPlus size={18} aria-hidden />}
          loading={isPending}
          disabled={login === undefined}
          onClick={() => login !== undefined && void add(login)}
        >
          {say("unit.member.add.act", { name: login ?? "" })}
        </Button>
      </Group>
      <ProblemNotice error={error} />
    </>
  );
}

interface RemoveProps {
  readonly unit: UnitView;
  readonly chosen: readonly UserView[];
  readonly done: () => void;
}

function RemoveMembers({ unit, chosen, done }: RemoveProps) {
  const { say } = useWords();
  const { mutate, error, isPending } = useMembership(unit, done);
  const n = chosen.length;
  if (n === 0) return null;
  return (
    <>
      <Button
        variant="default"
        leftSection={<IconUserMinus size={18} aria-hidden />}
        loading={isPending}
        onClick={() => mutate({ act: "leave", users: chosen.map(({ id }) => id) })}
      >
        {say("unit.leave", { n, unit: unitTitle(unit) })}
      </Button>
      <ProblemNotice error={error} />
    </>
  );
}
