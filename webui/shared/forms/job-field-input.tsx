// The input for one of the extra fields that an administrator has defined for jobs.
import { Select } from "@mantine/core";
import type { JobFieldView } from "#features/jobs/routes/job-fields.ts";
import { maxLengthOf } from "../limits.ts";
import { type Bound, TextField } from "./form.tsx";

export function JobFieldInput({ field, value, change }: Bound<string> & { readonly field: JobFieldView }) {
  const { title, required, choices } = field;
  return choices ? (
    <Select
      size="md"
      label={title}
      required={required}
      data={choices}
      value={value || null}
      allowDeselect={!required}
      onChange={(chosen) => change(chosen ?? "")}
    />
  ) : (
    <TextField
      size="md"
      label={title}
      required={required}
      maxLength={maxLengthOf("PATCH /api/v1/me/jobs/{job}", "fields")}
      value={value}
      change={change}
    />
  );
}
