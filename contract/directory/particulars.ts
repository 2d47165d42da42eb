/**
 * Particulars (登记信息): simple fields of an organisation. To add one, add an entry here. The console then shows and edits it and the
 * yearbook prints it, without a migration.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { type Words, vocabulary } from '../vocabulary.ts'
import { idParams, OfficePhone, text, Version } from '../schemas.ts'

interface Field extends Words {
  type: 'text' | 'phone'
  /** Maximum length in characters. */
  longest: number
  /** True if members and guests can see the field; otherwise only officers can. */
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

/** An unknown value is absent in responses. Send an empty string to clear a value. */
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
  summary: { zh: '更正党组织的登记信息（联系人、地址等）', en: "Correct an organisation's contact, address and other particulars" },
  access: {
    may: 'correct:organisation',
    within: 'organisationId',
    expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'], BRANCH_SECRETARY: ['own', 'child'] },
  },
  params: idParams('organisationId'),
  /** Omitted fields keep their value. */
  body: Particulars.extend({ version: Version }),
  returns: z.object({ particulars: Particulars, version: Version }),
  fails: ['STALE_VERSION'],
})
