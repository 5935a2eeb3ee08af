// Page of copiers: how far each is controlled, and the way to set one up.
import { Anchor, Button, Group, Text } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { Link } from "wouter";
import type { CopierView } from "../../../daemon/features/copiers/routes.ts";
import { State } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { copiersAsked } from "./queries.ts";
import { Anew } from "../parts/conflict.tsx";
import { CopierCodes } from "./copier-codes.tsx";
import { CopierCounters } from "./copier-counters.tsx";
import { CopierForm } from "./copier-form.tsx";
import { CopierTrial } from "./copier-trial.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";

export function Copiers() {
  const words = useWords();
  const { say } = words;
  const { data, error, refetch } = useQuery(copiersAsked);
  const beside = useBeside();
  const { addressOf } = beside;
  const columns = useMemo(() => columnsIn(words, addressOf), [words, addressOf]);
  const chosen = data?.copiers.find(({ name }) => name === beside.open);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.copiers")} hint={say("admin.copiers.hint")}>
        <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
          {say("admin.copiers.add")}
        </Button>
      </PageHead>
      <DataTable
        name={say("admin.page.copiers")}
        columns={columns}
        rows={data?.copiers}
        keyOf={({ name }) => name}
        empty={{ title: say("admin.copiers.none"), hint: say("admin.copiers.none.hint") }}
      />
      <Aside title={say("admin.copiers.add")} opened={beside.adding} close={beside.close}>
        <CopierForm profiles={data?.profiles ?? []} done={beside.show} />
      </Aside>
      <Aside title={chosen ? nameOf(chosen) : ""} opened={chosen !== undefined} close={beside.close}>
        {chosen && (
          <>
            {(chosen.interface === "counters" || chosen.interface === "coin-box") && (
              <CopierTrial copier={chosen} />
            )}
            {chosen.interface === "codes" && <CopierCodes copier={chosen} />}
            {chosen.interface !== "none" && <CopierCounters copier={chosen} />}
            <Anew key={chosen.name}>
              {(anew) => (
                <CopierForm copier={chosen} profiles={data?.profiles ?? []} done={beside.close} anew={anew} />
              )}
            </Anew>
          </>
        )}
      </Aside>
    </>
  );
}

const nameOf = ({ name, title = name }: CopierView): string => title;

const tones = { locked: "ready", "own-codes": "ready", counted: "waiting", none: "unknown" } as const;

/** Trouble goes before what the trial showed. */
function statusOf({ control, silentSince, alarm }: CopierView) {
  if (silentSince !== undefined) return { tone: "cutoff", key: "admin.copier.silent" } as const;
  return alarm
    ? ({ tone: "needs", key: "admin.copier.alarm" } as const)
    : ({ tone: tones[control], key: `copier.control.${control}` } as const);
}

const needsTrial = ({ control, silentSince, interface: way }: CopierView): boolean =>
  control === "none" && silentSince === undefined && (way === "counters" || way === "coin-box");

function columnsIn({ say }: Words, addressOf: AsideControls["addressOf"]): Column<CopierView>[] {
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: nameOf,
      show: (copier) => (
        <Anchor component={Link} href={addressOf(copier.name)} fw={550}>
          {nameOf(copier)}
        </Anchor>
      ),
    },
    {
      key: "control",
      head: say("admin.copier.control"),
      text: (copier) => say(statusOf(copier).key),
      show: (copier) => (
        <Group gap="xs">
          <State tone={statusOf(copier).tone}>{say(statusOf(copier).key)}</State>
          {needsTrial(copier) && (
            <Text size="sm" c="dimmed">
              {say("admin.copier.trial.missing")}
            </Text>
          )}
        </Group>
      ),
    },
    { key: "terminal", head: say("admin.copier.terminal"), text: ({ terminal = "" }) => terminal },
    {
      key: "proof",
      head: say("admin.copier.proof"),
      text: (copier) => (copier.interface === "none" ? "" : say(`copier.proof.${copier.proof}`)),
    },
  ];
}
