/** Voiding a change document that was entered by mistake (撤销录入). The organisation in the path must contain the changed one. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { CorrectionPreview, idParams, line } from '../schemas.ts'
import { ChangeRecord, putChange } from './organisations.ts'

const path = '/organisations/:organisationId/changes/:changeId/voiding'
const params = idParams('organisationId', 'changeId')

export const previewVoidChange = operation({
  id: 'organisations.previewVoidChange',
  method: 'GET',
  path,
  summary: { zh: '预览撤销录错的调整文件的影响', en: 'Preview voiding a change document' },
  access: putChange.access,
  params,
  returns: CorrectionPreview,
  fails: ['NOT_FOUND'],
})

export const voidChange = operation({
  id: 'organisations.voidChange',
  method: 'PUT',
  path,
  summary: { zh: '撤销录错的调整文件（复核方式与录入时相同）', en: 'Void a change document, with the approval that it needed' },
  access: putChange.access,
  params,
  body: z.strictObject({ reason: line(150) }),
  returns: ChangeRecord,
  fails: ['NOT_FOUND', 'CHANGE_NOT_POSSIBLE', 'AGREEMENT_NEEDED'],
})

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'organisations.organisation.changeVoided': { zh: '撤销录错的调整文件', en: 'Voided a change document' },
}
