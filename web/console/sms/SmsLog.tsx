/** The delivery log: search by number, filters, and the provider's delivery report on request. */
import { Alert, Button, Flex, Input, Select, Table, type TableColumnsType } from 'antd'
import { useState } from 'react'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { checkSmsDelivery, searchSmsLog, smsDeliveries, smsOutcomes } from '#contract/sms'
import { smsTemplates } from '#contract/smstemplates'
import { showExactly } from '../../shared/dates.ts'
import { phoneIn } from '../../shared/digits.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction, usePages } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { Answer } from '../frame/Answer.tsx'
import { Mark, type Tone } from '../list/Mark.tsx'

type Entry = ReturnsOf<typeof checkSmsDelivery>
type Filter = BodyIn<typeof searchSmsLog>

const tones: Record<Entry['outcome'], Tone> = { ACCEPTED: 'ok', RETRY: 'wait', UNKNOWN: 'wait', REFUSED: 'late', BROKEN: 'bad' }

export function SmsLog() {
  const t = useT()
  const params = { organisationId: useSession().post?.organisationId ?? '' }
  const [filter, setFilter] = useState<Filter>({})
  const asked = usePages(searchSmsLog, { params, query: { limit: 50 }, body: filter })
  const checking = useAction(checkSmsDelivery)
  const columns: TableColumnsType<Entry> = [
    { title: t('sms.log.at'), render: (_, { at }) => showExactly(at) },
    { title: t('sms.log.phone'), render: (_, { phoneMasked }) => phoneMasked || <span className="quiet">{t('sms.log.hidden')}</span> },
    { title: t('sms.log.template'), render: (_, { template }) => t(smsTemplates.words[template]) },
    {
      title: t('sms.log.outcome'),
      width: 260,
      render: (_, { outcome, explanation }) => (
        <>
          <Mark tone={tones[outcome]}>{t(smsOutcomes.words[outcome])}</Mark>
          {outcome !== 'ACCEPTED' && <div className="quiet">{t(explanation)}</div>}
        </>
      ),
    },
    { title: t('sms.log.code'), dataIndex: 'providerCode' },
    { title: t('sms.log.id'), dataIndex: 'providerId' },
    { title: t('sms.log.tries'), dataIndex: 'tries' },
    {
      title: t('sms.log.delivery'),
      render: (_, { id, delivery }) => (
        <>
          {delivery !== null && t(smsDeliveries.words[delivery])}
          {delivery === 'PENDING' && (
            <Button
              type="link"
              size="small"
              disabled={checking.busy}
              onClick={() => void checking.run({ params: { ...params, messageId: id } }).catch(() => {})}
            >
              {t('sms.log.check')}
            </Button>
          )}
        </>
      ),
    },
  ]
  const choice = <Value extends string>(
    name: 'outcome' | 'template',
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
          onSearch={(text) => setFilter({ ...filter, phone: text.trim() === '' ? undefined : phoneIn(text) })}
        />
        {choice('outcome', smsOutcomes)}
        {choice('template', smsTemplates)}
        <span className="quiet">{t('sms.log.kept')}</span>
      </Flex>
      {checking.problem && <Alert type="warning" showIcon title={checking.problem.message} />}
      <Answer asked={asked}>
        {({ items }) => (
          <Table
            size="small"
            rowKey="id"
            columns={columns}
            dataSource={items}
            pagination={false}
            locale={{ emptyText: t('sms.log.empty') }}
          />
        )}
      </Answer>
      {asked.hasNextPage && (
        <Button loading={asked.isFetchingNextPage} onClick={() => void asked.fetchNextPage()}>
          {t('sms.log.more')}
        </Button>
      )}
    </Flex>
  )
}
