/** What the phone and the console share to fill in an office's form. */
import type { getMyForm, getReply } from '#contract/administration/forms'
import type { ReturnsOf } from '#contract/operation'
import { officeExtensions } from '#contract/portal/files'
import { type Answers, type CompiledCondition, compileDesign, type Form, type FormDesign } from '#procedures'
import type { RenderedField } from '../../form/procedureField.ts'

export type FillableForm = ReturnsOf<typeof getMyForm>
export type Reply = ReturnsOf<typeof getReply>
/** The reply that a form writes. A new reply has revision 0. */
export type ReplyTarget = Pick<Reply, 'id' | 'formId' | 'version' | 'organisationId' | 'revision' | 'design' | 'answers'>

export const documentExtensions = `.pdf,${officeExtensions}`

const markDesigned = (form: Form<CompiledCondition>): Record<string, RenderedField> =>
  Object.fromEntries(
    Object.entries(form).map(([key, field]): [string, RenderedField] => [
      key,
      { ...field, designed: true, ...(field.columns && { columns: markDesigned(field.columns) }) },
    ]),
  )

/** Adapts a design, which may be unfinished, to the renderers of procedure forms. */
export const toRenderedForm = (design: FormDesign): Form<CompiledCondition> => markDesigned(compileDesign(design))

/** Identifies a form in a user's list, where it appears once for each organisation that they answer for. */
export const fillableKey = ({ id, organisationId }: Pick<FillableForm, 'id' | 'organisationId'>): string => `${id}_${organisationId ?? ''}`

/** The phone's page for filling in a form. */
export const fillPath = ({ id, organisationId }: Pick<FillableForm, 'id' | 'organisationId'>): string =>
  organisationId === null ? `/forms/${id}` : `/forms/${id}?of=${organisationId}`

/** @param today YYYY-MM-DD; replaces the prefilled date, because a cached form may be days old */
export function createReplyTarget(
  { id: formId, version, organisationId, design, prefilled }: FillableForm,
  id: string,
  today: string,
): ReplyTarget {
  const dates: Answers = Object.fromEntries(design.fields.filter(({ prefill }) => prefill === 'TODAY').map(({ key }) => [key, today]))
  return { id, formId, version, organisationId, design, revision: 0, answers: { ...prefilled, ...dates } }
}

/** Moves a correction to the newer version, if there is one. Answers to fields that were deleted or have another meaning are dropped. */
export function toCorrectionTarget({ upgrade, ...reply }: Reply): ReplyTarget {
  if (!upgrade) return reply
  const kept = Object.entries(reply.answers).filter(([key]) => !upgrade.changedKeys.includes(key))
  return { ...reply, version: upgrade.version, design: upgrade.design, answers: { ...upgrade.prefilled, ...Object.fromEntries(kept) } }
}

/** Whether the user has answered, must answer, or may answer. */
export function getFillState({ replyId, design }: FillableForm): 'sent' | 'due' | 'open' {
  if (replyId !== null) return 'sent'
  return design.audience === 'COLLECTION' ? 'due' : 'open'
}
