/** The delivery log: search by number, filters, and the provider's delivery report on request. */
import { Alert, Button, Flex, Input, Select } from 'antd'
import { useState } from 'react'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { checkSmsDelivery, messageProviders, searchSmsLog, smsDeliveries, smsOutcomes } from '#contract/administration/sms'
import { smsTemplates } from '#contract/administration/smsTemplates'
import { parsePhoneNumber } from '../../../shared/digits.ts'
import { useT, type translate } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { dateTimeText } from '../../ui/dates.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { StatusBadge, type Tone } from '../../ui/list/StatusBadge.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'

type Entry = ReturnsOf<typeof checkSmsDelivery>
type Filter = BodyIn<typeof searchSmsLog>

const tones: Record<Entry['outcome'], Tone> = { ACCEPTED: 'ok', RETRY: 'wait', UNKNOWN: 'wait', REFUSED: 'late', BROKEN: 'bad' }

const columnsOf = (t: typeof translate, check: (messageId: string) => void, isChecking: boolean): Column<Entry>[] => [
  { key: 'at', title: t('sms.log.at'), cell: ({ at }) => dateTimeText(at) },
  {
    key: 'phone',
    title: t('sms.log.phone'),
    cell: ({ phoneMasked }) => phoneMasked || <span className="quiet">{t('sms.log.hidden')}</span>,
  },
  { key: 'provider', title: t('sms.log.provider'), cell: ({ provider }) => t(messageProviders.words[provider]) },
  { key: 'template', title: t('sms.log.template'), cell: ({ template }) => t(smsTemplates.words[template]) },
  {
    key: 'outcome',
    title: t('sms.log.outcome'),
    cell: ({ outcome, explanation }) => (
      <>
        <StatusBadge tone={tones[outcome]}>{t(smsOutcomes.words[outcome])}</StatusBadge>
        {outcome !== 'ACCEPTED' && <div className="quiet sms-explanation">{t(explanation)}</div>}
      </>
    ),
  },
  { key: 'code', title: t('sms.log.code'), cell: (row) => row.providerCode },
  { key: 'id', title: t('sms.log.id'), cell: (row) => row.providerId },
  { key: 'tries', title: t('sms.log.tries'), cell: (row) => row.tries },
  {
    key: 'delivery',
    title: t('sms.log.delivery'),
    cell: ({ id, delivery }) => (
      <>
        {delivery !== null && t(smsDeliveries.words[delivery])}
        {delivery === 'PENDING' && (
          <Button type="link" size="small" disabled={isChecking} onClick={() => check(id)}>
            {t('sms.log.check')}
          </Button>
        )}
      </>
    ),
  },
]

export function SmsLog() {
  const t = useT()
  const params = { organisationId: useSession().post?.organisationId ?? '' }
  const [filter, setFilter] = useState<Filter>({})
  const request = usePagedOperation(searchSmsLog, { params, query: { limit: 50 }, body: filter })
  const checking = useAction(checkSmsDelivery)
  const columns = columnsOf(t, (messageId) => void checking.run({ params: { ...params, messageId } }).catch(() => {}), checking.busy)
  const choice = <Value extends string>(
    name: 'provider' | 'outcome' | 'template',
    values: readonly Value[] & { words: Record<Value, { zh: string; en: string }> },
  ) => (
    <Select<Value | undefined>
      allowClear
      style={{ width: 180 }}
      aria-label={t(`sms.log.${name}`)}
      placeholder={t(`sms.log.${name}`)}
      options={values.map((value) => ({ value, label: t(values.words[value]) }))}
      onChange={(value) => setFilter({ ...filter, [name]: value })}
    />
  )
  return (
    <Flex vertical gap={12}>
      <Flex gap={8} align="center" wrap>
        <Input.Search
          allowClear
          style={{ width: 260 }}
          aria-label={t('sms.log.search')}
          placeholder={t('sms.log.search')}
          onSearch={(text) => setFilter({ ...filter, phone: text.trim() === '' ? undefined : parsePhoneNumber(text) })}
        />
        {choice('provider', messageProviders)}
        {choice('outcome', smsOutcomes)}
        {choice('template', smsTemplates)}
        <span className="quiet">{t('sms.log.kept')}</span>
      </Flex>
      {checking.problem && <Alert type="warning" showIcon title={checking.problem.message} />}
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('sms.log.empty')} />
          ) : (
            <DataTable
              label={t('sms.tabs.log')}
              columns={columns}
              rows={items}
              idOf={({ id }) => id}
              more={request.hasNextPage ? { busy: request.isFetchingNextPage, fetch: request.fetchNextPage } : undefined}
            />
          )
        }
      </QueryBoundary>
    </Flex>
  )
}
