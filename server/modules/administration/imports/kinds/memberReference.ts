/** The columns with which a row names a member. It needs no database, so formats can use it. */
import type { RowProblem } from '#contract/administration/imports'
import type { ImportField, SourceRow } from '../definition.ts'
import { compact, isBlank, normalizeName, parseIdentityNumber, rowError } from '../spreadsheet/cells.ts'
import { rosterFields } from './rosterFormatFields.ts'

/** How a row names a member. */
export interface MemberReference {
  name: string
  /** Checked, or masked as in the platform's own exports (532530***********6). */
  identityNumber?: string | undefined
  /** As written in the file. */
  branch?: string | undefined
}

const identityHint = { zh: '可不填；有同名人员时必填', en: 'Optional, unless two people have the same name' }

/** The columns `name`, `identityNumber` and `branch`, with the roster's headings. */
export const memberReferenceFields: readonly ImportField[] = rosterFields
  .filter(({ key }) => ['name', 'identityNumber', 'branch'].includes(key))
  .map((field) => (field.key === 'identityNumber' ? { ...field, required: false, hint: identityHint } : field))

/** Reads the cells of `memberReferenceFields`, and adds their errors to `problems`. */
export function readMemberReference({ cells }: SourceRow, problems: RowProblem[]): MemberReference {
  const reference: MemberReference = { name: normalizeName(cells.name ?? '') }
  if (isBlank(reference.name)) problems.push(rowError('name', '请填写姓名。', 'Enter the name.'))
  if (!isBlank(cells.branch ?? '')) reference.branch = normalizeName(cells.branch ?? '')
  const number = compact(cells.identityNumber ?? '').toUpperCase()
  if (isBlank(number)) return reference
  if (/^\d{6}\*{11}[\dX]$/.test(number)) return { ...reference, identityNumber: number }
  const identity = parseIdentityNumber(number)
  if (!identity.ok) problems.push(rowError('identityNumber', identity.reason.zh, identity.reason.en))
  return { ...reference, identityNumber: identity.ok ? identity.value : number }
}

/** Checks whether an identity number is given and not masked. */
export const isFullNumber = (number: string | undefined): number is string => number !== undefined && !number.includes('*')

/** Returns the part of `ImportFormat.keyOf` that stands for the member. */
export const memberKeyOf = ({ name, identityNumber, branch }: MemberReference): string =>
  isFullNumber(identityNumber) ? identityNumber : [name, identityNumber, branch].join(' ')
