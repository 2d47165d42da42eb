import { Link } from 'wouter'
import type { z } from 'zod'
import { changeKinds, type ChangeRecord as Shape, getOrganisation, seatRoles } from '#contract/directory/organisations'
import { formatDate, formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { dateText } from '../../../ui/dates.ts'
import { pathTo } from '../../../ui/urls.ts'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'

export type ChangeRow = z.output<typeof Shape>

/** Shows one recorded change document. */
export function ChangeRecord({ record }: { record: ChangeRow }) {
  const t = useT()
  const language = useLanguage()
  const { voided } = record
  return (
    <DescriptionList
      facts={[
        [t('console.change.kind'), t(changeKinds.words[record.change.kind])],
        [
          t('console.change.organisation'),
          <Link key="to" href={pathTo(record.organisationId)}>
            {record.organisationName}
          </Link>,
        ],
        ...describeChange(record.change, t),
        [t('console.change.decidedOn'), formatDate(record.decidedOn, language)],
        [t('console.change.effectiveOn'), formatDate(record.effectiveOn, language)],
        [t('console.change.noteField'), record.note],
        [t('console.change.byName'), record.byName],
        [t('console.change.at'), formatDateTime(record.at, language)],
        ...(voided === null
          ? []
          : [[t('console.change.voided'), t('console.change.voidedBy', { ...voided, at: formatDateTime(voided.at, language) })] as const]),
      ]}
    />
  )
}

/** Returns the label and value rows that are specific to the kind of change. */
function describeChange(change: ChangeRow['change'], t: ReturnType<typeof useT>): (readonly [string, React.ReactNode])[] {
  switch (change.kind) {
    case 'CREATE':
    case 'SPLIT':
      return [[t('console.change.newOrganisation'), <OrganisationLink key="new" id={change.newId} name={change.shortName} />]]
    case 'RENAME':
      return [[t('console.change.newName'), change.name]]
    case 'MOVE':
      return [[t('console.change.newParent'), <OrganisationLink key="parent" id={change.newParentId} />]]
    case 'MERGE':
      return [[t('console.change.into'), <OrganisationLink key="into" id={change.into} />]]
    case 'EXCEPTION':
      return [
        [t('console.change.rule'), change.ruleId],
        [t('console.change.reason'), change.reason],
        [t('console.change.until'), change.until ? dateText(change.until) : t('console.change.noEnd')],
      ]
    case 'TERM':
      return [
        [t('console.term.title'), t('console.term.seqNumber', { seq: change.term.seq })],
        [t('console.change.seats'), change.term.seats.map((seat) => `${t(seatRoles.words[seat.role])} ${seat.name}`).join('；')],
      ]
    case 'DISSOLVE':
      return []
  }
}

/** Links to an organisation. If it is outside the user's scope, shows `name` or a placeholder instead. */
function OrganisationLink({ id, name }: { id: string; name?: string }) {
  const t = useT()
  const request = useOperation(getOrganisation, { params: { organisationId: id }, query: {} })
  const label = request.data?.shortName ?? name ?? t(request.error ? 'console.change.outside' : 'shared.loading')
  return request.data ? <Link href={pathTo(id)}>{label}</Link> : <>{label}</>
}
