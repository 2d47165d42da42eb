/** The list of needs, of projects or of agreements, with the selected case beside it. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { listChoices } from '#contract/core/publicCases'
import { claimWish, listPartnerships, maxSearchedCases, partnershipStages } from '#contract/public-services/partnerships'
import { useCanOpenCase } from '../../../shared/core/cases/useCanOpenCase.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../shared/query.ts'
import { CaseDetailPane } from '../../core/cases/CaseDetailPane.tsx'
import { NewCaseForm } from '../../core/cases/NewCaseForm.tsx'
import type { Register } from '../../directory/registers/register.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { type Filter, useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { type CaseList, type Row, usePartnershipColumns } from './columns.tsx'
import { resourceOptions } from './options.ts'

const sources = ['wish', 'project'] as const
const stagesOf: Record<CaseList, readonly Row['stage'][]> = {
  needs: partnershipStages,
  projects: ['ACTIVE', 'DONE'],
  agreements: ['REVIEW', 'ACTIVE', 'DONE', 'STOPPED'],
}

interface PartnershipListProps {
  organisationId: string
  list: CaseList
  register: Register
}

export function PartnershipList({ organisationId, list, register }: PartnershipListProps): ReactElement {
  const t = useT()
  const canOpen = useCanOpenCase()
  const clears = ['case']
  const needFilters: Record<string, Filter> = {
    kind: {
      type: 'one of',
      label: t('partnerships.source'),
      none: t('partnerships.allSources'),
      options: sources,
      nameOf: (each) => t(`partnerships.sources.${each as 'wish'}`),
      clears,
    },
    category: {
      type: 'one of',
      label: t('partnerships.category'),
      none: t('partnerships.allCategories'),
      ...resourceOptions(register, 'kind'),
      clears,
    },
  }
  const filters = useFilters({
    q: { type: 'text', label: t('partnerships.search'), clears },
    ...(list === 'agreements' ? {} : needFilters),
    stage: {
      type: 'one of',
      label: t('partnerships.state'),
      none: t('partnerships.allStates'),
      options: stagesOf[list],
      nameOf: (each) => t(partnershipStages.words[each as 'OPEN']),
      clears,
    },
    view: { type: 'yes', is: 'waiting', label: t('partnerships.waiting'), clears },
  })
  const { q, stage, view } = filters.chosen
  const [source, category] = [sources.find((each) => each === filters.values['kind']), filters.values['category']]
  const request = usePagedOperation(listPartnerships, { params: { organisationId }, query: { list, q, stage, view, source, category } })
  const columns = usePartnershipColumns(list)
  const main = list === 'agreements' ? 'co-building' : 'project'
  return (
    <ListPage
      label={t(`partnerships.lists.${list}`)}
      filters={filters}
      note={(q ?? category) && t('partnerships.searchLimit', { max: maxSearchedCases })}
      request={request}
      empty={t(filters.narrowed ? 'partnerships.noMatch' : 'partnerships.empty')}
      columns={columns}
      idOf={({ id }) => id}
      renderActions={(open) =>
        list === 'needs' &&
        canOpen({ code: 'wish' }) && <Button onClick={() => open('new', 'wish')}>{t('partnerships.create.wish')}</Button>
      }
      adds={list !== 'projects' && canOpen({ code: main }) && { words: t(`partnerships.create.${main}`), newId: () => main }}
      panes={{
        case(caseId) {
          const row = request.data?.items.find(({ id }) => id === caseId)
          const body = (
            <div className="stack">
              {row?.mayClaim === true && <ClaimPanel organisationId={organisationId} wish={row} />}
              {row?.openAt !== null && <CaseDetailPane organisationId={row?.openAt ?? organisationId} caseId={caseId} />}
            </div>
          )
          return request.data && { title: t(`partnerships.titles.${list}`), body }
        },
        new(code, open) {
          // Ctrl-K links here with `?kind=wish&new=yes`.
          const procedure = (code === 'yes' ? source : code) === 'wish' ? 'wish' : main
          const props = { organisationId, onOpened: (id: string | undefined) => open('case', id) }
          return {
            title: t(`partnerships.create.${procedure}`),
            body: procedure === 'wish' ? <NewWishForm {...props} /> : <NewCaseForm {...props} procedure={procedure} />,
          }
        },
      }}
    />
  )
}

/** Preselects the officer's own community. */
function NewWishForm(props: { organisationId: string; onOpened: (id: string | undefined) => void }): ReactElement | null {
  const choices = useOperation(listChoices, { params: { code: 'wish', field: 'community' }, query: {} })
  const own = choices.data?.items.find(({ entryId }) => entryId === props.organisationId)
  const known = own ? { community: { entryId: own.entryId, name: own.name, organisationId: own.organisationId } } : {}
  return choices.isPending ? null : <NewCaseForm {...props} procedure="wish" known={known} />
}

function ClaimPanel({ organisationId, wish }: { organisationId: string; wish: Row }): ReactElement {
  const t = useT()
  const [claimId] = useState(newId)
  const { run, busy, problem } = useAction(claimWish)
  const facts: [string, string][] = [
    [t('partnerships.titles.needs'), wish.title],
    [t('partnerships.category'), wish.category === null ? '' : t(wish.category)],
    [t('partnerships.community'), wish.communityName],
  ]
  return (
    <>
      {wish.openAt === null && (
        <>
          <DescriptionList facts={facts} />
          <p className="quiet">{t('partnerships.claimHint')}</p>
        </>
      )}
      <div className="buttons">
        <Button
          type="primary"
          loading={busy}
          onClick={() => void run({ params: { organisationId, caseId: wish.id, claimId } }).catch(() => {})}
        >
          {t('partnerships.claim')}
        </Button>
      </div>
      <FormError problem={problem} />
    </>
  )
}
