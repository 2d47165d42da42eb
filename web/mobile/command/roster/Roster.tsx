/** Who is on duty now at the user's unit and below it, and the user's own next shifts. */
import { type ReactElement, Suspense, useState } from 'react'
import { getCurrentDuty, type Shift, shiftPeriods } from '#contract/command/roster'
import { openCase } from '#contract/core/cases'
import { formatHours, formatOfficers, maySwap, swapRequestOf } from '../../../shared/command/roster/shifts.ts'
import '../../../shared/command/roster/translations.ts'
import { CallButton } from '../../../shared/core/rooms/lazy.ts'
import { formatDate } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

function ShiftPeople({ shift }: { shift: Shift }): ReactElement {
  const t = useT()
  const { deputy, leader } = shift
  const others = [deputy && t('dutyRoster.deputyIs', { name: deputy.name }), leader && t('dutyRoster.leaderIs', { name: leader.name })]
  return (
    <>
      <small>{`${t('dutyRoster.officerIs', { period: t(shiftPeriods.words[shift.period]), name: formatOfficers(shift) })}（${formatHours(shift)}）`}</small>
      <small>{others.filter(Boolean).join('，')}</small>
    </>
  )
}

export function Roster(): ReactElement {
  const t = useT()
  const { post } = useSession()
  const params = { organisationId: post?.organisationId ?? '' }
  const request = useOperation(getCurrentDuty, { params }, { enabled: post !== null, refetchInterval: 60_000 })
  return (
    <Page title={t('dutyRoster.title')} back="/desk">
      {post === null ? (
        <Empty text={t('dutyRoster.noneMine')} />
      ) : (
        <QueryBoundary request={request}>
          {({ running, mine }) => (
            <>
              <h2>{t('dutyRoster.now')}</h2>
              {running.length === 0 ? (
                <Empty text={t('dutyRoster.nobody')} />
              ) : (
                <ul className="rows card">
                  {running.map((shift) => (
                    <li key={shift.id}>
                      <a href={`tel:${shift.phone}`}>
                        <span>
                          {shift.unitName}
                          <ShiftPeople shift={shift} />
                          <small>{shift.phone}</small>
                          {shift.above !== '' && <small>{t('dutyRoster.aboveIs', { name: shift.above })}</small>}
                        </span>
                        <b className="ok">{t('dutyRoster.call')}</b>
                      </a>
                      <Suspense>
                        <CallButton organisationId={shift.unitId} shiftId={shift.id} />
                      </Suspense>
                    </li>
                  ))}
                </ul>
              )}
              <h2>{t('dutyRoster.mine')}</h2>
              {mine.length === 0 ? (
                <Empty text={t('dutyRoster.noneMine')} />
              ) : (
                <ul className="rows card">
                  {mine.map((shift) => (
                    <OwnShift key={shift.id} shift={shift} />
                  ))}
                </ul>
              )}
            </>
          )}
        </QueryBoundary>
      )}
    </Page>
  )
}

function OwnShift({ shift }: { shift: Shift }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { me } = useSession()
  const action = useAction(openCase)
  const answers = useDraft(`shift.swap.${shift.id}`, { wish: '' })
  const [caseId] = useState(newId)
  const [step, setStep] = useState<'asking' | 'sent'>()
  const summary = (
    <span>
      {formatDate(shift.day, language)}
      <ShiftPeople shift={shift} />
      {step === 'sent' && <small role="status">{t('dutyRoster.swap.sent')}</small>}
    </span>
  )
  async function send(): Promise<void> {
    await action.run({ params: { organisationId: shift.unitId, caseId }, body: swapRequestOf(shift, answers.value.wish) })
    setStep('sent')
  }
  return (
    <li>
      {maySwap(shift, me.accountId) && step !== 'sent' ? (
        <button type="button" className="row-button" onClick={() => setStep('asking')}>
          {summary}
          <b className="ok">{t('dutyRoster.swap.title')}</b>
        </button>
      ) : (
        <div>{summary}</div>
      )}
      {step === 'asking' && (
        <FormSheet
          title={t('dutyRoster.swap.title')}
          submitLabel={t('dutyRoster.swap.submit')}
          busy={action.busy}
          problem={action.problem}
          answers={answers}
          fields={{ wish: { type: 'text', longest: 200, lines: 2, label: t('dutyRoster.swap.wish'), hint: t('dutyRoster.swap.hint') } }}
          onSend={send}
          onClose={() => setStep((current) => (current === 'sent' ? current : undefined))}
        />
      )}
    </li>
  )
}
