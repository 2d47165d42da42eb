/**
 * One-to-one talks (谈心谈话): the talks that the rule still requires, and the participants and date of each talk. The content is never
 * recorded.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { listTalks, putTalk, removeTalk } from '#contract/party-life/talks'
import { yearOfWork } from '#rules'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { PersonField, type Person } from '../../ui/field/PersonField.tsx'
import { useToday } from '../../ui/field/today.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'

export function Talks({ organisationId, year }: { organisationId: string; year: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const may = usePermission()
  const [adding, setAdding] = useState(false)
  const request = useOperation(listTalks, { params: { organisationId }, query: { year } })
  const { run, busy, problem } = useAction(removeTalk)
  const canEdit = may('write:review')
  return (
    <section aria-label={t('console.reviews.talks')}>
      <header>
        <h3>{t('console.reviews.talks')}</h3>
        {canEdit && <Button onClick={() => setAdding(!adding)}>{t('console.reviews.addTalk')}</Button>}
      </header>
      {adding && canEdit && <AddTalkForm organisationId={organisationId} year={year} onClose={() => setAdding(false)} />}
      <p className="quiet">{t('console.reviews.talksKept')}</p>
      <QueryBoundary request={request}>
        {({ items, asked: rules }) => (
          <>
            {rules.map((rule) => (
              <p key={rule.between}>
                <StatusBadge tone={rule.met ? 'ok' : 'late'}>
                  <span>{localize(rule.sentence)}</span>
                </StatusBadge>
              </p>
            ))}
            <FormError problem={problem} />
            <details>
              <summary>{t('console.reviews.allTalks', { count: items.length })}</summary>
              <ul>
                {items.map((talk) => (
                  <li key={talk.id}>
                    {t('console.reviews.pair', { name: talk.name, other: talk.otherName, day: formatDate(talk.day, language) })}
                    {canEdit && (
                      <button
                        type="button"
                        className="link"
                        disabled={busy}
                        onClick={() => void run({ params: { organisationId, talkId: talk.id } }).catch(() => {})}
                      >
                        {t('console.reviews.remove')}
                        <span className="unseen">
                          {talk.name} {talk.otherName}
                        </span>
                      </button>
                    )}
                  </li>
                ))}
              </ul>
            </details>
          </>
        )}
      </QueryBoundary>
    </section>
  )
}

function AddTalkForm({ organisationId, year, onClose }: { organisationId: string; year: string; onClose: () => void }) {
  const t = useT()
  const action = useAction(putTalk)
  const [talkId] = useState(() => newIdFor(`talk.${organisationId}`))
  const initial = { memberId: null as Person | null, otherMemberId: null as Person | null, day: useToday() }
  const draft = useDraft(`talk.${talkId}`, initial)
  const { memberId: one, otherMemberId: other, day } = draft.value
  return (
    <Form
      draft={draft}
      fields={{
        memberId: {
          type: 'own',
          label: t('console.reviews.one'),
          field: <PersonField organisationId={organisationId} value={one} onPerson={(memberId) => draft.change({ memberId })} />,
        },
        otherMemberId: {
          type: 'own',
          label: t('console.reviews.other'),
          field: (
            <PersonField organisationId={organisationId} value={other} onPerson={(otherMemberId) => draft.change({ otherMemberId })} />
          ),
        },
        day: { type: 'day', label: t('console.reviews.day') },
      }}
      ready={one !== null && other !== null && day !== ''}
      action={action}
      onSend={() =>
        action.run({
          params: { organisationId, talkId },
          body: { day, memberId: one?.id ?? '', otherMemberId: other?.id ?? '', forYear: yearOfWork(day, Number(year)) },
        })
      }
      onDone={onClose}
      submitLabel={t('console.reviews.addTalk')}
      onLeave={onClose}
    />
  )
}
