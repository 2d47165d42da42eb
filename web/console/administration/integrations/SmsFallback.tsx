/** 短信补发: today's text messages that replaced failed chat digests, and their daily limit. */
import { Alert, Card } from 'antd'
import type { ReactElement } from 'react'
import { getSmsFallback, putSmsFallback } from '#contract/administration/integrations'
import { parseFieldInput } from '../../../shared/core/cases/fieldInput.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'

export function SmsFallback(): ReactElement {
  const t = useT()
  const params = { organisationId: useSession().post?.organisationId ?? '' }
  const request = useOperation(getSmsFallback, { params })
  return (
    <QueryBoundary request={request}>
      {({ dailyLimit: limit, usedToday: used, version }) => {
        const isReached = limit > 0 && used >= limit
        return (
          <div className="sms-settings">
            <Alert
              showIcon
              type={isReached ? 'warning' : 'info'}
              title={limit === 0 ? t('integrations.fallback.off') : t('integrations.fallback.used', { used, limit })}
              description={isReached && t('integrations.fallback.reached')}
            />
            <Card>
              <p className="quiet">{t('integrations.fallback.about')}</p>
              <LimitForm params={params} dailyLimit={limit} version={version} />
            </Card>
          </div>
        )
      }}
    </QueryBoundary>
  )
}

interface LimitFormProps {
  params: { organisationId: string }
  dailyLimit: number
  version: number
}

function LimitForm({ params, dailyLimit, version }: LimitFormProps): ReactElement {
  const t = useT()
  const toast = useToast()
  // A `count` field would turn a mistyped limit into 0, which means off. The server refuses anything but a whole number.
  const draft = useDraft('smsFallback', { dailyLimit: String(dailyLimit), version })
  const saving = useAction(putSmsFallback)
  const [label, hint] = [t('integrations.fallback.limit'), t('integrations.fallback.limitHint')]
  return (
    <Form
      draft={draft}
      fields={{ dailyLimit: { type: 'text', longest: 20, label, hint } }}
      action={saving}
      submitLabel={t('integrations.form.save')}
      onSend={(typed) => saving.run({ params, body: { ...typed, dailyLimit: parseFieldInput('number', typed.dailyLimit) as number } })}
      onDone={() => toast(t('integrations.fallback.saved'))}
    />
  )
}
