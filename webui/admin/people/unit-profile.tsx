// The editable fields of a site, group, department or activity, and the menu that closes or deletes it.

import { Menu } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useLocation } from "wouter";
import type { UnitChange, UnitDetails, UnitView } from "#features/people/routes/units.ts";
import { useAction } from "#shared/actions.ts";
import { type ApiInput, callApi } from "#shared/api.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { audiences } from "#words/choices.ts";
import { clusterQuery } from "../cluster-management/queries.ts";
import { EditableFact, Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { TextareaField } from "../parts/inputs/textarea-field.tsx";
import { UnitInput, UnitsInput } from "../parts/inputs/unit-input.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { MoreMenu } from "../parts/record.tsx";
import { useReviewed } from "../parts/review/review.tsx";
import { useReviewedSave } from "../parts/review/reviewed-save.ts";
import { SuccessorSelect } from "../parts/review/successor-select.tsx";
import { undoOf } from "../parts/undo.ts";
import {
  deleteUnitRoute,
  saveUnit,
  saveUnitRoute,
  unitLabel,
  unitListUrl,
  unitsQuery,
  unitTitle,
} from "../parts/unit-kinds.ts";
import { useUnitNames } from "../parts/unit-names.ts";
import { ValueFact } from "../parts/value-fact.tsx";

interface Props {
  readonly unit: UnitDetails;
}

/** A rename, and the fields that decide rights, payer and who approves. */
const reviewedFields: readonly (keyof UnitChange)[] = [
  "title",
  "parents",
  "department",
  "audience",
  "manager",
];

/** Returns a function that builds the props for editing and saving one field of the unit. */
function useSaving(unit: UnitView) {
  const { kind, name, version } = unit;
  const { say } = useWords();
  const saveReviewed = useReviewedSave();
  const mayChange = usePermissions()("local.change");
  const save = (body: Partial<UnitChange>): Promise<unknown> => {
    if (!reviewedFields.some((field) => field in body)) return saveUnit(kind, name, body);
    const words =
      "title" in body
        ? { act: say("consequences.rename"), stays: say("consequences.history"), isAlwaysAsked: true }
        : { act: say("consequences.change") };
    return saveReviewed(
      saveUnitRoute(kind),
      { params: { name }, body },
      { ...words, subject: unitTitle(unit) },
    );
  };
  return (field: keyof UnitChange) => ({
    version,
    save: mayChange ? (value: unknown, seen: number) => save({ [field]: value, version: seen }) : undefined,
  });
}

export function UnitProfile({ unit }: Props) {
  const { say } = useWords();
  const saving = useSaving(unit);
  const { title = "", comment = "", manager, source } = unit;
  return (
    <Section title={say("admin.account.profile")} isBare>
      <Facts>
        <ValueFact<string>
          label={say("unit.title")}
          value={title}
          format={(text) => text || unit.name}
          {...saving("title")}
        >
          {(bound) => (
            <TextField
              aria-label={say("unit.title")}
              {...bound}
              placeholder={unit.name}
              maxLength={maxLengthOf("PUT /api/v1/sites/{name}", "title")}
            />
          )}
        </ValueFact>
        {![unitTitle(unit), unit.code].includes(unit.name) && (
          <EditableFact name={say("unit.name")} value={unit.name} />
        )}
        <ValueFact<string>
          label={say("unit.manager")}
          value={manager?.login ?? ""}
          format={(login) => (login === manager?.login ? manager.name : login)}
          {...saving("manager")}
        >
          {({ value: login, change }) => (
            <PersonSelect
              label={say("unit.manager")}
              chosen={login || undefined}
              choose={(chosen = "") => change(chosen)}
            />
          )}
        </ValueFact>
        {unit.kind === "activity" && <ActivityFacts unit={unit} />}
        {unit.kind === "site" && <SiteFacts unit={unit} />}
        {unit.kind === "group" && <GroupFacts unit={unit} />}
        <ValueFact<string> label={say("unit.comment")} value={comment} format={String} {...saving("comment")}>
          {(bound) => (
            <TextareaField
              aria-label={say("unit.comment")}
              {...bound}
              maxLength={maxLengthOf("PUT /api/v1/sites/{name}", "comment")}
              autosize
              minRows={2}
            />
          )}
        </ValueFact>
        {source !== undefined && <EditableFact name={say("unit.source")} value={source} />}
      </Facts>
    </Section>
  );
}

function ActivityFacts({ unit }: Props) {
  const { say } = useWords();
  const saving = useSaving(unit);
  return (["code", "client"] as const).map((field) => (
    <ValueFact<string>
      key={field}
      label={say(`activity.${field}`)}
      value={unit[field] ?? ""}
      format={String}
      {...saving(field)}
    >
      {(bound) => (
        <TextField
          aria-label={say(`activity.${field}`)}
          description={say(`activity.${field}.hint`)}
          {...bound}
          maxLength={maxLengthOf("PUT /api/v1/activities/{name}", field)}
        />
      )}
    </ValueFact>
  ));
}

function GroupFacts({ unit }: Props) {
  const { say, labelled, optionsOf } = useWords();
  const saving = useSaving(unit);
  const groups = useUnitNames("group");
  const departments = useUnitNames("department");
  return (
    <>
      <ValueFact
        label={say("group.parents")}
        value={unit.parents ?? []}
        format={(names) => names.map(groups.titleOf).join(", ")}
        {...saving("parents")}
      >
        {({ value: names, change }) => (
          <UnitsInput kind="group" {...labelled("group.parents")} words={names} change={change} />
        )}
      </ValueFact>
      <ValueFact<string>
        label={say("group.department")}
        value={unit.department ?? ""}
        format={departments.titleOf}
        {...saving("department")}
      >
        {(bound) => <UnitInput kind="department" {...labelled("group.department")} {...bound} />}
      </ValueFact>
      <ValueFact<(typeof audiences)[number]>
        label={say("group.audience")}
        value={unit.audience ?? "others"}
        format={(audience) => (audience === "others" ? "" : say(`first-run.group.${audience}`))}
        {...saving("audience")}
      >
        {(bound) => (
          <NativeSelectField
            aria-label={say("group.audience")}
            data={optionsOf("first-run.group", audiences)}
            {...bound}
          />
        )}
      </ValueFact>
    </>
  );
}

function SiteFacts({ unit }: Props) {
  const { say } = useWords();
  const saving = useSaving(unit);
  const mayChange = usePermissions()("settings.change");
  const { data } = useQuery({ ...clusterQuery, enabled: mayChange });
  const names = data?.boxes.flatMap(({ id, name, removed }) =>
    !removed && unit.boxes?.includes(id) ? name : [],
  );
  return (
    <>
      <ValueFact<string> label={say("unit.zone")} value={unit.zone ?? ""} format={String} {...saving("zone")}>
        {(bound) => (
          <TextField
            aria-label={say("unit.zone")}
            description={say("unit.zone.hint")}
            {...bound}
            maxLength={maxLengthOf("PUT /api/v1/sites/{name}", "zone")}
          />
        )}
      </ValueFact>
      {names && <EditableFact name={say("unit.boxes")} value={names.join(", ") || "–"} />}
    </>
  );
}

function UnitSuccessor({ unit, ...bound }: Props & Bound<string>) {
  const choices = useQuery(unitsQuery(unit.kind))
    .data?.units.filter(({ closed }) => !closed)
    .map((each) => ({ value: each.name, label: unitLabel(each) }));
  return <SuccessorSelect removed={unit.name} choices={choices} {...bound} />;
}

/** `children` are further items, which also those get who may not change the unit. */
export function UnitMenu({ unit, children }: Props & { readonly children?: ReactNode }) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const { kind, name, version, members, closed } = unit;
  const subject = unitTitle(unit);
  const toggling = useAction(() => saveUnit(kind, name, { closed: !closed, version }), {
    toast: (answer) => ({
      sentence: answer.closed ? say("unit.now-closed", { name: subject }) : say("page.saved"),
      undo: undoOf(answer),
    }),
  });
  const route = deleteUnitRoute(kind);
  const removal = useAction((confirmed: ApiInput<typeof route>) => callApi(route, confirmed), {
    onSuccess: () => navigate(unitListUrl(kind)),
    toast: (answer) => ({
      sentence: say("unit.removed", { name: subject }),
      undo: undoOf(answer),
    }),
  });
  const params = { name };
  const closing = useReviewed(
    toggling,
    saveUnitRoute(kind),
    { params, body: { closed: true } },
    { act: say("unit.close"), subject, stays: say("consequences.history"), isAlwaysAsked: true },
  );
  const toggle = closed ? toggling : closing;
  const remove = useReviewed(
    removal,
    route,
    { params },
    {
      act: say("admin.remove"),
      subject,
      successorField: (bound) => <UnitSuccessor unit={unit} {...bound} />,
    },
  );
  if (!usePermissions()(kind === "group" || kind === "activity" ? "local.change" : "settings.change"))
    return children ? <MoreMenu>{children}</MoreMenu> : null;
  return (
    <>
      <MoreMenu>
        {children}
        <Menu.Item onClick={() => toggle.mutate()}>{say(closed ? "unit.reopen" : "unit.close")}</Menu.Item>
        {(version > 0 || members > 0 || unit.groups) && (
          <Menu.Item c="var(--quoin-danger)" onClick={() => remove.mutate()}>
            {say("admin.remove")}
          </Menu.Item>
        )}
      </MoreMenu>
      <ProblemNotice error={toggle.error ?? remove.error} />
    </>
  );
}
