import type { ReactElement } from 'react'

/** The validation error of a group of inputs. `Field` shows the error of a single input. */
export function FieldError({ error }: { error: string | undefined }): ReactElement | null {
  return error === undefined ? null : (
    <p className="note bad" role="alert">
      {error}
    </p>
  )
}
