/** Webhook deliveries to a partner system, newest first, with buttons to replay them. */
import { Button, Checkbox } from 'antd'
import { type ReactNode, useState } from 'react'
import type { ParamsOf, ReturnsOf } from '#contract/operation'
import { deliveryFailures, deliveryStates, deliveryTypes, listDeliveries, replayDeliveries } from '#contract/public-services/partners'
import { formatDateTime } from '../../../shared/dates.ts'
import { type Language, useLanguage, useT, type translate } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'

const tones = { WAITING: 'wait', DELIVERED: 'ok', DEAD: 'bad' } as const

const columnsOf = (
  t: typeof translate,
  language: Language,
  button: (label: string, id: string) => ReactNode,
): Column<ReturnsOf<typeof listDeliveries>['items'][number]>[] => [
  {
    key: 'what',
    title: t('console.partners.deliveries'),
    cell: ({ type, subject, madeAt }) => (
      <>
        {t(deliveryTypes.words[type])} {subject}
        <p className="quiet">{formatDateTime(madeAt, language)}</p>
      </>
    ),
  },
  {
    key: 'state',
    title: t('console.partners.state'),
    cell: ({ state, failure, status }) => (
      <>
        <StatusBadge tone={tones[state]}>{t(deliveryStates.words[state])}</StatusBadge>
        {failure && <p className="quiet">{[t(deliveryFailures.words[failure]), status].join(' ')}</p>}
      </>
    ),
  },
  { key: 'attempts', title: t('console.partners.attempts'), number: true, cell: ({ attempts }) => attempts },
  { key: 'replay', title: t('console.partners.replay'), cell: ({ id }) => button(t('console.partners.replay'), id) },
]

export function Deliveries({ params, listens }: { params: ParamsOf<typeof listDeliveries>; listens: boolean }) {
  const [t, language, toast] = [useT(), useLanguage(), useToast()]
  const [dead, setDead] = useState(false)
  const request = usePagedOperation(listDeliveries, { params, query: dead ? { state: 'DEAD' } : {} }, { refetchInterval: 5000 })
  const replaying = useAction(replayDeliveries)
  const replay = async (deliveryId?: string) =>
    toast(t('console.partners.replayed', { n: (await replaying.run({ params, body: { deliveryId } })).count }))
  const button = (label: string, id?: string) => (
    <Button size="small" disabled={!listens} onClick={() => void replay(id).catch(() => {})}>
      {label}
    </Button>
  )
  const columns = columnsOf(t, language, button)
  const more = request.hasNextPage ? { busy: request.isFetchingNextPage, fetch: request.fetchNextPage } : undefined
  return (
    <>
      <div className="buttons">
        <Checkbox checked={dead} onChange={({ target }) => setDead(target.checked)}>
          {t('console.partners.onlyDead')}
        </Checkbox>
        {button(t('console.partners.replayAll'))}
      </div>
      <FormError problem={replaying.problem} />
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('console.partners.noDeliveries')} />
          ) : (
            <DataTable label={t('console.partners.deliveries')} columns={columns} rows={items} idOf={({ id }) => id} more={more} />
          )
        }
      </QueryBoundary>
    </>
  )
}
