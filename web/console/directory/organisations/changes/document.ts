import type { z } from 'zod'
import type { changeKinds, putChange, Term, Unit } from '#contract/directory/organisations'
import type { Input } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import type { Person } from '../../../ui/field/PersonField.tsx'
import { type Organisation, readFounding } from '../organisation/organisation.ts'

export type ChangeKind = (typeof changeKinds)[number]
export type ChangeDocumentBody = Input<typeof putChange>['body']

/** The form state. It has the fields of all kinds, so that switching the kind loses no input. */
export interface ChangeFormValues {
  changeId: string
  kind: ChangeKind
  documentNo: string
  decidedOn: string
  effectiveOn: string
  note: string
  newId: string
  name: string
  shortName: string
  organisationKind: Organisation['kind']
  sector: Organisation['sector']
  units: z.output<typeof Unit>[]
  /** Null for the superior's area. These three are absent in drafts of earlier versions. */
  areaCode?: string | null
  existsAlready?: boolean
  establishedOn?: string
  contactName: string
  contactPhone: string
  otherId: string | null
  /** The subordinate organisation to merge or dissolve. */
  endingId: string | null
  people: Person[]
  ruleId: string
  reason: string
  until: string | null
  term: z.output<typeof Term>
  /** The stored term when the form was opened. Absent in drafts of earlier versions. */
  termBefore?: z.output<typeof Term> | null
}

/**
 * Returns the initial form values for an organisation.
 * @param today `YYYY-MM-DD`
 */
export function blankDocument(organisation: Organisation, today: string, kind: ChangeKind): ChangeFormValues {
  return {
    changeId: newId(),
    kind,
    documentNo: '',
    decidedOn: today,
    effectiveOn: today,
    note: '',
    newId: newId(),
    name: '',
    shortName: '',
    organisationKind: 'BRANCH',
    sector: organisation.sector,
    units: [],
    contactName: '',
    contactPhone: '',
    otherId: null,
    endingId: null,
    people: [],
    ruleId: organisation.findings.find((finding) => !finding.excepted)?.ruleId ?? '',
    reason: '',
    until: null,
    termBefore: organisation.term,
    term: organisation.term ?? { seq: 1, startOn: today, nominalEndOn: '', extendedTo: null, seats: [] },
  }
}

/**
 * Checks whether the user must select a subordinate to merge or dissolve. A user on a township's page never means the township itself: its
 * superior decides that.
 */
export const targetsSubordinate = ({ kind }: Pick<ChangeFormValues, 'kind'>, { children }: Pick<Organisation, 'children'>): boolean =>
  children > 0 && (kind === 'MERGE' || kind === 'DISSOLVE')

/** Returns the typed short name, or else the first 40 characters of the full name. */
export const shortNameOf = ({ name, shortName }: Pick<ChangeFormValues, 'name' | 'shortName'>): string =>
  shortName.trim() === '' ? name.trim().slice(0, 40) : shortName

/** Builds the change of the selected kind. Returns null if a required field is empty. */
function changeOf(values: ChangeFormValues, organisationId: string): ChangeDocumentBody['change'] | null {
  const { kind, name, otherId } = values
  const shortName = shortNameOf(values)
  const hasName = name.trim() !== ''
  switch (kind) {
    case 'CREATE': {
      const { newId: id, organisationKind, sector, units, contactName, contactPhone } = values
      const optional = {
        ...(typeof values.areaCode === 'string' ? { areaCode: values.areaCode } : {}),
        ...(values.existsAlready === true ? { establishedOn: readFounding(values.establishedOn ?? '') } : {}),
      }
      return hasName
        ? {
            kind,
            newId: id,
            parentId: organisationId,
            name,
            shortName,
            organisationKind,
            sector,
            units,
            contactName,
            contactPhone,
            ...optional,
          }
        : null
    }
    case 'RENAME':
      return hasName ? { kind, name, shortName } : null
    case 'MOVE':
      return otherId === null ? null : { kind, newParentId: otherId }
    case 'MERGE':
      return otherId === null ? null : { kind, into: otherId }
    case 'SPLIT':
      return hasName && values.people.length > 0
        ? { kind, newId: values.newId, name, shortName, memberIds: values.people.map(({ id }) => id) }
        : null
    case 'DISSOLVE':
      return { kind }
    case 'EXCEPTION':
      return values.ruleId === '' || values.reason.trim() === ''
        ? null
        : { kind, ruleId: values.ruleId, reason: values.reason, until: values.until }
    case 'TERM': {
      const { term } = values
      return term.nominalEndOn === '' || term.seats.some((seat) => seat.memberId === '') ? null : { kind, term }
    }
  }
}

/**
 * Builds the request body. Returns null if a required field is empty.
 * @param draft uses a placeholder for a missing document number, so that the preview works without one
 */
export function buildChangeDocument(values: ChangeFormValues, organisation: Organisation, draft = false): ChangeDocumentBody | null {
  const change = changeOf(values, organisation.id)
  const documentNo = values.documentNo.trim() === '' && draft ? '—' : values.documentNo.trim()
  if (change === null || documentNo === '') return null
  const { decidedOn, effectiveOn, note } = values
  return { documentNo, decidedOn, effectiveOn, note, version: organisation.version, change }
}

export interface KindFieldsProps {
  organisation: Organisation
  typed: ChangeFormValues
  change: (part: Partial<ChangeFormValues>) => void
  error: (name: string) => string | undefined
}
