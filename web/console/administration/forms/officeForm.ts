import { useState } from 'react'
import { useLocation } from 'wouter'
import { type getForm, putForm } from '#contract/administration/forms'
import type { ReturnsOf } from '#contract/operation'
import type { FormDesign } from '#procedures'
import type { Problem } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'

export type OfficeForm = ReturnsOf<typeof getForm>

export const maxTitleLength = 60

export const designerPath = (formId: string): string => `/forms?design=${formId}`
export const resultsPath = (formId: string): string => `/forms?form=${formId}`

/** Returns the path parameters of a form of the current post's office. */
export function useFormParams(formId: string): { organisationId: string; formId: string } {
  return { organisationId: useSession().post?.organisationId ?? '', formId }
}

/** `create` saves a design as a new draft and opens it in the designer. */
export function useCreateForm(): { create: (design: FormDesign) => void; busy: boolean; problem: Problem | null } {
  const [, navigate] = useLocation()
  const [formId] = useState(newId)
  const params = useFormParams(formId)
  const { run, busy, problem } = useAction(putForm)
  return {
    busy,
    problem,
    create: (design) =>
      void run({ params, body: { design } }).then(
        () => navigate(designerPath(formId)),
        () => {},
      ),
  }
}
