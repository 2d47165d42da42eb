/** Homecoming season (返乡季): its dates, the members expected home, and suggested gatherings. */
import { Link, useLocation } from 'wouter'
import type { z } from 'zod'
import { segmentKinds } from '#contract/party-life/meetings'
import { getHomecoming } from '#contract/party-life/participations'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { isInProvince } from '../../../shared/installation.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { pathTo } from '../../ui/urls.ts'
import { usePermission } from '../../ui/permissions.ts'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { isBranch, type Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { pathToRegistration } from './sections.ts'
import { useAreaLabel } from './labels.ts'

type Season = z.output<typeof getHomecoming.returns>
type Person = Season['people'][number]

export function Homecoming({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const may = usePermission()
  const [, navigate] = useLocation()
  const canPlan = may('write:gathering') && isBranch(organisation)
  const request = useOperation(getHomecoming, { params: { organisationId: organisation.id } })
  const columns = usePeopleColumns()
  return (
    <div className="page">
      <QueryBoundary request={request}>
        {(season) => (
          <div className="columns">
            <section className="card" aria-labelledby="season">
              <h3 id="season">
                {t('console.floating.home.title', { from: formatDate(season.from, language), until: formatDate(season.until, language) })}
              </h3>
              <p>{localize(season.sentence)}</p>
              <h4>{t('console.floating.home.proposals')}</h4>
              {season.proposals.length === 0 && <p className="quiet">{t('console.floating.home.noProposals')}</p>}
              <ul className="lined">
                {season.proposals.map((proposal) => (
                  <Proposal
                    key={`${proposal.kind}${proposal.day}${proposal.title.zh}`}
                    organisation={organisation}
                    proposal={proposal}
                    plans={canPlan}
                  />
                ))}
              </ul>
              {!canPlan && season.proposals.length > 0 && <p className="quiet">{t('console.floating.home.byBranches')}</p>}
            </section>
            <section aria-labelledby="coming">
              <h3 id="coming">{t('console.floating.home.people', { count: season.people.length })}</h3>
              {season.people.length === 0 ? (
                <Empty text={t('console.floating.home.nobody')} />
              ) : (
                <DataTable
                  label={t('console.floating.home.list')}
                  columns={columns}
                  rows={season.people}
                  idOf={(row) => row.registrationId}
                  onOpen={(row) => navigate(pathToRegistration(organisation.id, 'OUT', row.registrationId))}
                />
              )}
            </section>
          </div>
        )}
      </QueryBoundary>
    </div>
  )
}

interface ProposalProps {
  organisation: Organisation
  proposal: Season['proposals'][number]
  /** True if the user can plan the gathering from this page. */
  plans: boolean
}

function Proposal({ organisation, proposal, plans }: ProposalProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { kind, title, day } = proposal
  const prefillQuery = new URLSearchParams({ day, kind, title: localize(title) }).toString()
  return (
    <li>
      <p>
        <b>{localize(title)}</b>
      </p>
      <p className="quiet">
        {t(segmentKinds.words[kind])} · {formatDate(day, language)}
      </p>
      {plans && (
        <Link
          className="button outline"
          href={`${pathTo(organisation.id, 'gatherings')}/${organisation.id}/new?${prefillQuery}`}
          aria-label={t('console.floating.home.planNamed', { title: localize(title) })}
        >
          {t('console.floating.home.plan')}
        </Link>
      )}
    </li>
  )
}

function usePeopleColumns(): Column<Person>[] {
  const t = useT()
  const language = useLanguage()
  const area = useAreaLabel()
  return [
    { key: 'name', title: t('console.floating.name'), cell: (row) => <b>{row.name}</b> },
    {
      key: 'where',
      title: t('console.floating.workPlace'),
      cell: ({ destination: { areaCode, place, unit } }) =>
        (isInProvince(areaCode) ? [area(areaCode, ''), place, unit] : [area(areaCode, place), unit]).filter(Boolean).join(' · '),
    },
    {
      key: 'back',
      title: t('console.floating.expectedBackOn'),
      cell: (row) => (row.expectedBackOn === null ? '—' : formatDate(row.expectedBackOn, language)),
    },
    { key: 'open', title: t('console.floating.home.open'), cell: (row) => row.open, number: true },
  ]
}
