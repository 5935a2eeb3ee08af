// Sections for the groups inside a group, and for the group that holds a department's people.
import { ActionIcon, Button, Group, Text } from "@mantine/core";
import { IconPlus, IconX } from "@tabler/icons-react";
import { useLocation } from "wouter";
import type { UnitDetails } from "#features/people/routes/units.ts";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { foldForSearch } from "#words/index.ts";
import { useDepartmentGroup } from "../parts/class-groups.ts";
import { Section } from "../parts/frame/section.tsx";
import { GroupInput } from "../parts/inputs/unit-input.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { useReview } from "../parts/review/review.tsx";
import { undoOf } from "../parts/undo.ts";
import { saveUnit, saveUnitRoute, unitTitle, unitUrl } from "../parts/unit-kinds.ts";
import { useUnitNames } from "../parts/unit-names.ts";

interface Move {
  readonly child: string;
  readonly isInside: boolean;
}

/** Returns the change that puts a group into `parent` or takes it out, and keeps its other parents. */
async function planMove(parent: string, { child, isInside }: Move) {
  const { units } = await callApi("GET /api/v1/groups", { query: { names: child } });
  const { parents = [], version = 0 } = units.find(({ name }) => name === child) ?? {};
  const others = parents.filter((name) => foldForSearch(name) !== foldForSearch(parent));
  return { parents: isInside ? [...others, parent] : others, version };
}

export function ChildGroups({ unit }: { readonly unit: UnitDetails }) {
  const { say } = useWords();
  const mayChange = usePermissions()("local.change");
  const { titleOf } = useUnitNames("group");
  const form = useFields({ typed: "" });
  const { typed } = form.values;
  const review = useReview();
  const showToast = useToast();
  const nest = useAction(async (move: Move) => {
    const { child, isInside } = move;
    const names = { name: titleOf(child), unit: unitTitle(unit) };
    const body = await planMove(unit.name, move);
    const words = { act: say("consequences.change"), subject: names.name };
    if (!(await review(saveUnitRoute("group"), { params: { name: child }, body }, words))) return;
    const answer = await saveUnit("group", child, body);
    form.reset();
    showToast({
      sentence: say(isInside ? "group.children.added" : "group.children.removed", names),
      undo: undoOf(answer),
    });
  });
  if (!mayChange && !unit.groups) return null;
  return (
    <Section title={say("group.children")}>
      {unit.groups && (
        <Group gap="sm">
          {unit.groups.map((child) => (
            <Group key={child} gap={2} wrap="nowrap">
              <PageLink href={unitUrl("group", child)}>{titleOf(child)}</PageLink>
              {mayChange && (
                <ActionIcon
                  variant="subtle"
                  color="gray"
                  aria-label={say("group.children.remove", { name: titleOf(child) })}
                  onClick={() => nest.mutate({ child, isInside: false })}
                >
                  <IconX size={16} aria-hidden />
                </ActionIcon>
              )}
            </Group>
          ))}
        </Group>
      )}
      {mayChange && !unit.closed && (
        <Form
          action={nest}
          isReady={typed.trim() !== ""}
          onSubmit={() => nest.mutate({ child: typed.trim(), isInside: true })}
        >
          <Group align="flex-end" gap="xs">
            <GroupInput label={say("group.children.add")} aria-required {...form.bind("typed")} />
            <SubmitButton variant="default" leftSection={<IconPlus aria-hidden />}>
              {say("unit.member.add.act", { name: titleOf(typed) })}
            </SubmitButton>
          </Group>
        </Form>
      )}
      <ProblemNotice error={nest.error} />
    </Section>
  );
}

export function DepartmentGroup({ unit }: { readonly unit: UnitDetails }) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const { mutate, error, isPending } = useDepartmentGroup();
  return (
    <Allowed to="local.change">
      <Section title={say("department.groups")}>
        <Text size="sm">{say("department.group.hint")}</Text>
        <Group>
          <Button
            variant="default"
            loading={isPending}
            onClick={() => mutate(unit.name, { onSuccess: ({ name }) => navigate(unitUrl("group", name)) })}
          >
            {say("department.group.open")}
          </Button>
        </Group>
        <ProblemNotice error={error} />
      </Section>
    </Allowed>
  );
}
