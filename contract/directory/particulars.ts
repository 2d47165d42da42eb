/**
 * 登记信息: plain fields of an organisation. A further one is an entry here: the console shows and corrects it, the yearbook prints it, and no migration
 * is needed.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { type Words, vocabulary } from '../vocabulary.ts'
import { idParams, OfficePhone, text, Version } from '../schemas.ts'

interface Field extends Words {
  type: 'text' | 'phone'
  /** Characters at most. */
  longest: number
  /** Members and guests see it too; otherwise only whoever holds an office. */
  open: boolean
}

export const particularFields = {
  contactName: { zh: '联系人', en: 'Contact', type: 'text', longest: 40, open: true },
  contactPhone: { zh: '联系电话', en: 'Telephone', type: 'phone', longest: 20, open: true },
  postalAddress: { zh: '通信地址', en: 'Postal address', type: 'text', longest: 120, open: true },
  gridName: { zh: '所在网格', en: 'Grid', type: 'text', longest: 60, open: true },
  sealKeeper: { zh: '印章保管人', en: 'Keeper of the seal', type: 'text', longest: 40, open: false },
} as const satisfies Record<string, Field>

export const particulars = vocabulary(particularFields)
export type Particular = (typeof particulars)[number]

const schemaOf = ({ type, longest }: Field) => (type === 'phone' ? OfficePhone : text(longest).trim()).optional()

/** What is not known is absent, or empty when it is sent. */
export const Particulars = z.strictObject(
  Object.fromEntries(particulars.map((name) => [name, schemaOf(particularFields[name])])) as Record<
    Particular,
    ReturnType<typeof schemaOf>
  >,
)

export const putParticulars = operation({
  id: 'organisations.putParticulars',
  method: 'PUT',
  path: '/organisations/:organisationId/particulars',
  summary: { zh: '更正党组织的登记信息（联系人、地址等）', en: 'Put right the contact, address and other particulars of an organisation' },
  access: {
    may: 'correct:organisation',
    within: 'organisationId',
    expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'], BRANCH_SECRETARY: ['own', 'child'] },
  },
  params: idParams('organisationId'),
  /** What is not sent stays as it is. */
  body: Particulars.extend({ version: Version }),
  returns: z.object({ particulars: Particulars, version: Version }),
  fails: ['STALE_VERSION'],
})
