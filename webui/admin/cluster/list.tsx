// List of boxes: this one first, then by name; removed ones only on request.
import { Anchor, Badge, Group, Switch, Text } from "@mantine/core";
import { useMemo, useState } from "react";
import { Link } from "wouter";
import type { ClusterBoxView, ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { formatBytes } from "../../../daemon/words/format.ts";
import { State } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import classes from "./boxes.module.css";
import type { BoxSelection } from "./selection.ts";
import { isMember, stateOf, toneOfState, wordOfState } from "./words.ts";

/** Table of the cluster's boxes, with a switch that shows removed ones. */
export function BoxList({
  cluster,
  addressOf,
}: {
  readonly cluster: ClusterView;
  readonly addressOf: BoxSelection["addressOf"];
}) {
  const words = useWords();
  const { say } = words;
  const [all, setAll] = useState(false);
  const columns = useMemo(() => columnsIn(words, cluster, addressOf), [words, cluster, addressOf]);
  const removed = cluster.boxes.filter((box) => !box.here && !isMember(box)).length;
  return (
    <DataTable
      name={say("admin.page.boxes")}
      columns={columns}
      rows={cluster.boxes.filter((box) => all || box.here || isMember(box))}
      keyOf={({ id }) => id}
      empty={{ title: say("boxes.none"), hint: say("boxes.none.hint") }}
      tools={
        removed > 0 && (
          <Switch
            checked={all}
            onChange={(event) => setAll(event.currentTarget.checked)}
            label={say("boxes.removed.show", { n: removed })}
          />
        )
      }
    />
  );
}

function columnsIn(
  words: Words,
  cluster: ClusterView,
  addressOf: BoxSelection["addressOf"],
): Column<ClusterBoxView>[] {
  return [named(words, addressOf), ...stands(words, cluster), ...measured(words)];
}

const named = ({ say }: Words, addressOf: BoxSelection["addressOf"]): Column<ClusterBoxView> => ({
  key: "name",
  head: say("boxes.name"),
  text: ({ name, here }) => (here ? `${name} (${say("boxes.here")})` : name),
  show: ({ id, name, here }) => (
    <Group gap={4} miw={120}>
      <Anchor component={Link} href={addressOf(id)} fw={550} style={{ overflowWrap: "anywhere" }}>
        {name}
      </Anchor>
      {here && (
        <Badge variant="light" tt="none" fw={550} miw="max-content">
          {say("boxes.here")}
        </Badge>
      )}
    </Group>
  ),
});

const stands = (words: Words, cluster: ClusterView): Column<ClusterBoxView>[] => {
  const { say } = words;
  const wordOf = (box: ClusterBoxView): string => say(wordOfState(stateOf(box, cluster)));
  return [
    {
      key: "role",
      head: say("boxes.role"),
      text: ({ role, executor }) =>
        [say(`cluster.role.${role}`), ...(executor ? [say("boxes.decides")] : [])].join(", "),
      show: ({ role, executor }) => (
        <div>
          <Text style={{ whiteSpace: "nowrap" }}>{say(`cluster.role.${role}`)}</Text>
          {executor && (
            <Text size="sm" c="dimmed">
              {say("boxes.decides")}
            </Text>
          )}
        </div>
      ),
    },
    {
      key: "now",
      head: say("boxes.now"),
      text: (box) => `${wordOf(box)}. ${box.sentence}`,
      show: (box) => (
        <div className={classes.now}>
          <State tone={toneOfState[stateOf(box, cluster)]}>{wordOf(box)}</State>
          <Text size="sm" mt={4}>
            {box.sentence}
          </Text>
        </div>
      ),
    },
  ];
};

const measured = (words: Words): Column<ClusterBoxView>[] => {
  const { say, money } = words;
  return [
    {
      key: "behind",
      head: say("boxes.behind"),
      text: (box) => behindOf(words, box) ?? "",
      sort: ({ behind = -1 }) => behind,
      figures: true,
    },
    {
      key: "undrained",
      head: say("boxes.undrained"),
      text: (box) => undrainedOf(words, box) ?? "",
      sort: ({ undrained = -1 }) => undrained,
      figures: true,
    },
    {
      key: "set-aside",
      head: say("boxes.set-aside"),
      text: ({ setAside }) => (setAside === undefined ? "" : money(setAside)),
      sort: ({ setAside = -1 }) => setAside,
      figures: true,
    },
    {
      key: "storage",
      head: say("boxes.storage"),
      text: (box) => storageOf(words, box) ?? "",
      sort: ({ storage }) => storage?.file ?? -1,
      figures: true,
    },
    { key: "version", head: say("boxes.version"), text: (box) => versionOf(words, box) ?? "" },
    {
      key: "seen",
      head: say("boxes.seen"),
      text: (box) => seenOf(words, box) ?? "",
      sort: ({ seenAt = 0 }) => seenAt,
    },
    { key: "addresses", head: say("boxes.addresses"), text: ({ addresses }) => addresses.join(" ") },
  ];
};

/** Time of a box's last answer. For one that answers, the minute would change with every look. undefined: unknown. */
export const seenOf = ({ say, date }: Words, { here, state, seenAt }: ClusterBoxView): string | undefined =>
  here || seenAt === undefined ? undefined : state === "reached" ? say("boxes.seen.now") : date(seenAt);
/** Version of a box. undefined: unknown. */
export const versionOf = ({ say }: Words, { version, late }: ClusterBoxView): string | undefined =>
  version !== undefined && late ? say("boxes.version.late", { version }) : version;
/** Use of a voter's store. undefined: it has none, or it is unknown. */
export const storageOf = ({ say, language }: Words, { storage }: ClusterBoxView): string | undefined =>
  storage &&
  say("boxes.storage.of", {
    size: formatBytes(language, storage.file),
    limit: formatBytes(language, storage.limit),
  });
/** Changes that a box has not seen. undefined: unknown. */
export const behindOf = ({ say }: Words, { behind }: ClusterBoxView): string | undefined =>
  behind === undefined
    ? undefined
    : behind === 0
      ? say("boxes.behind.none")
      : say("boxes.behind.of", { n: behind });
/** Says how much of a box's journal is not booked yet; undefined where that is not known. */
export const undrainedOf = ({ say }: Words, { undrained }: ClusterBoxView): string | undefined =>
  undrained === undefined
    ? undefined
    : undrained === 0
      ? say("boxes.undrained.none")
      : say("boxes.undrained.of", { n: undrained });
