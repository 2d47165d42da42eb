/** System integration (系统对接): the partner systems that act for this agency. */
import { Button } from 'antd'
import { useState } from 'react'
import { deliveryStates, listPartners, partnerKinds } from '#contract/public-services/partners'
import { useT, type translate } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { pageTitle } from '../../ui/navigation.ts'
import { type Partner, PartnerRecord } from './PartnerRecord.tsx'

const columnsOf = (t: typeof translate): Column<Partner>[] => [
  { key: 'name', title: t('console.partners.name'), cell: ({ name }) => <b>{name}</b> },
  { key: 'kind', title: t('console.partners.kind'), hideWhenNarrow: true, cell: ({ kind }) => t(partnerKinds.words[kind]) },
  {
    key: 'state',
    title: t('console.partners.state'),
    cell: ({ revoked }) => (
      <StatusBadge tone={revoked ? 'calm' : 'ok'}>{t(revoked ? 'console.partners.revoked' : 'console.partners.inUse')}</StatusBadge>
    ),
  },
  { key: 'waiting', title: t(deliveryStates.words.WAITING), number: true, cell: ({ waiting }) => waiting },
  {
    key: 'dead',
    title: t(deliveryStates.words.DEAD),
    number: true,
    cell: ({ dead }) => dead && <StatusBadge tone="bad">{dead}</StatusBadge>,
  },
]

export function PartnersPage() {
  const t = useT()
  const agencyId = useSession().post?.organisationId ?? ''
  const request = useOperation(listPartners, { params: { agencyId } }, { refetchInterval: 5000 })
  const [partnerId, open] = useState<string>()
  const close = () => open(undefined)
  const partner = request.data?.items.find(({ id }) => id === partnerId)
  const columns = columnsOf(t)
  const list = (
    <>
      <div className="toolbar">
        <Button type="primary" onClick={() => open(newIdFor(`partner.${agencyId}`))}>
          {t('console.partners.add')}
        </Button>
        <a className="link" href="/api/docs#tag-partners">
          {t('console.partners.docs')}
        </a>
      </div>
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('console.partners.none')} />
          ) : (
            <DataTable
              label={t(pageTitle('partners'))}
              columns={columns}
              rows={items}
              idOf={({ id }) => id}
              openId={partnerId}
              onOpen={({ id }) => open(id)}
            />
          )
        }
      </QueryBoundary>
    </>
  )
  const title = partner?.name ?? t('console.partners.add')
  const body = partnerId && <PartnerRecord key={partnerId} params={{ agencyId, partnerId }} partner={partner} onClose={close} />
  return <SplitView list={list} record={partnerId ? { key: partnerId, title, wide: true, body } : null} onClose={close} />
}
