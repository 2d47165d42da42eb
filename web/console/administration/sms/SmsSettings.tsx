/** The provider's settings and the test message, for a top administrator's post. The set-up wizard embeds it too. */
import { Alert, Button, Card, Flex, Input } from 'antd'
import { useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { getSmsSettings, sendTestSms, smsOutcomes } from '#contract/administration/sms'
import { formatDateTime } from '../../../shared/dates.ts'
import { parsePhoneNumber } from '../../../shared/digits.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SettingsForm } from './SettingsForm.tsx'
import './sms.css'
import './translations.ts'

export function SmsSettings() {
  const t = useT()
  const params = { organisationId: useSession().post?.organisationId ?? '' }
  const request = useOperation(getSmsSettings, { params })
  return (
    <QueryBoundary request={request}>
      {(overview) => (
        <div className="sms-settings">
          {overview.fault !== null && <Alert type="error" showIcon title={t('sms.fault')} description={t(overview.fault)} />}
          {overview.settings === null && <Alert type="info" showIcon title={t(overview.hasSmsUrl ? 'sms.byUrl' : 'sms.none')} />}
          <SettingsForm params={params} overview={overview} />
          {(overview.settings !== null || overview.hasSmsUrl) && <TestMessage params={params} lastTest={overview.lastTest} />}
        </div>
      )}
    </QueryBoundary>
  )
}

function TestMessage({ params, lastTest }: { params: { organisationId: string }; lastTest: ReturnsOf<typeof getSmsSettings>['lastTest'] }) {
  const t = useT()
  const language = useLanguage()
  const [phone, setPhone] = useState('')
  const { run, busy, problem } = useAction(sendTestSms)
  const send = () => void run({ params, body: { phone } }).catch(() => {})
  return (
    <Card title={t('sms.test.title')}>
      <Flex vertical gap={12}>
        <Flex gap={8} wrap>
          <Input
            type="tel"
            style={{ width: 220 }}
            aria-label={t('sms.test.phone')}
            placeholder={t('sms.test.phone')}
            value={phone}
            onChange={(event) => setPhone(parsePhoneNumber(event.target.value))}
            onPressEnter={send}
          />
          <Button loading={busy} onClick={send}>
            {t('sms.test.send')}
          </Button>
        </Flex>
        <p className="quiet">{t('sms.test.hint')}</p>
        {problem && <Alert type="error" showIcon title={problem.fields[0]?.message ?? problem.message} />}
        {lastTest !== null && !busy && (
          <Alert
            showIcon
            type={lastTest.outcome === 'ACCEPTED' ? 'success' : 'warning'}
            title={t('sms.test.last', { at: formatDateTime(lastTest.at, language), outcome: t(smsOutcomes.words[lastTest.outcome]) })}
            description={`${t(lastTest.explanation)} ${lastTest.providerCode && t('sms.test.code', { code: lastTest.providerCode })}`}
          />
        )}
      </Flex>
    </Card>
  )
}
