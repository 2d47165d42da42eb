import { Alert, Input, Tag } from 'antd'
import type { ReactElement } from 'react'
import type { Interpretation } from '#contract/data/analytics'
import { useT } from '../../../shared/i18n.ts'
import { usePermission } from '../../ui/permissions.ts'

/** A search box for a question in words. */
export function AskBox({
  text,
  busy = false,
  onAsk,
}: {
  text?: string | undefined
  busy?: boolean
  onAsk: (text: string) => void
}): ReactElement {
  const t = useT()
  const isParty = usePermission()('read:organisation')
  return (
    <Input.Search
      key={text}
      className="ask-box"
      size="large"
      aria-label={t('analytics.ask.label')}
      placeholder={t(isParty ? 'analytics.ask.partyExample' : 'analytics.ask.agencyExample')}
      enterButton={t('analytics.ask.submit')}
      defaultValue={text}
      maxLength={200}
      loading={busy}
      onSearch={(typed) => typed.trim() !== '' && onAsk(typed.trim())}
    />
  )
}

/** Shows which parts of the text were understood, and which had no effect. */
export function InterpretationView({
  interpretation: { question, understood, ignored },
}: {
  interpretation: Interpretation
}): ReactElement {
  const t = useT()
  return (
    <div className="interpretation" role="status">
      {question === null ? (
        <p className="note">{t('analytics.ask.noMetric')}</p>
      ) : (
        <p>
          <span className="quiet">{t('analytics.ask.understood')}</span>
          {[...new Set(understood.map(({ meaning }) => t(meaning)))].map((meaning) => (
            <Tag key={meaning}>{meaning}</Tag>
          ))}
        </p>
      )}
      {ignored.length > 0 && (
        <Alert
          type="warning"
          showIcon
          title={t(question === null ? 'analytics.ask.unknown' : 'analytics.ask.ignored', { text: ignored.join('、') })}
        />
      )}
    </div>
  )
}
