/** Takes an office's own forms through the API. */
import { randomUUID } from 'node:crypto'
import * as contract from '#contract/administration/forms'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import type { DesignField, FormDesign } from '#procedures'
import type { Desk } from '../fixtures/offices.ts'

type Publication = Omit<BodyIn<typeof contract.publishForm>, 'revision'>
type ReplyInput = BodyIn<typeof contract.putReply>
export type FormParams = Record<'organisationId' | 'formId', string>

export const visitsField: DesignField = { key: 'visits', type: 'NUMBER', label: '走访户数', required: true, decimals: true }

export const designOf = (overrides: Partial<FormDesign> = {}): FormDesign => ({
  title: '走访情况',
  description: '',
  audience: 'MEMBERS',
  repeatable: false,
  anonymous: false,
  sensitive: false,
  approvals: [],
  fields: [visitsField],
  ...overrides,
})

/** Saves a draft. @param formId an existing form; omit it to create one */
export async function saveDraft(
  { person, organisationId }: Desk,
  design: FormDesign,
  formId?: string,
): Promise<{ params: FormParams; body: { revision: number } }> {
  const params = { organisationId, formId: formId ?? randomUUID() }
  const seen = formId === undefined ? 0 : (await person.call(contract.getForm, { params })).revision
  const { revision } = await person.call(contract.putForm, { params, body: { design, revision: seen } })
  return { params, body: { revision } }
}

export async function publish(
  desk: Desk,
  design: FormDesign,
  { formId, ...publication }: Publication & { formId?: string } = {},
): Promise<ReturnsOf<typeof contract.getForm> & { params: FormParams; requestId: string }> {
  const { params, body } = await saveDraft(desk, design, formId)
  const form = await desk.person.call(contract.publishForm, { params, body: { ...body, ...publication } })
  return { ...form, params, requestId: form.versions.at(-1)?.request?.caseId ?? '' }
}

/** Builds the request for a new reply. */
export const replyTo = (
  formId: string,
  answers: ReplyInput['answers'],
  more: Partial<ReplyInput> = {},
): { params: { replyId: string }; body: ReplyInput } => ({
  params: { replyId: randomUUID() },
  body: { formId, version: 1, answers, ...more },
})
