/**
 * Floating registration page (外出登记). Shows the form, or for a registered member the status, next step, deadlines and available actions.
 */
import { useState } from 'react'
import { Link } from 'wouter'
import { floatReasons, getMyFloating, registerMyself, takeMyStep } from '#contract/party-life/floating'
import { getMyLetter } from '#contract/portal/papers'
import { floatSteps, floatStateLabels, isAway } from '#rules'
import { callForFile } from '../../../shared/client.ts'
import { formatDate } from '../../../shared/dates.ts'
import { dynamicKey, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useOperation, useIsSaving } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { useLargeText } from '../../../shared/appearance.ts'
import { canShare, saveToDownloads, shareFile, useFileDownload } from '../../../shared/download.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { formatShortDay, thisYear } from '../../ui/days.ts'
import { Facts } from '../../ui/Facts.tsx'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { RuleSheet } from '../../ui/RuleSheet.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { useRejectedCommand } from '../../portal/sync/useRejectedCommand.ts'
import { RegistrationForm } from './RegistrationForm.tsx'
import { ReturnDateSheet, StepSheet } from './Steps.tsx'
import { sortByUrgency, type FloatingDeadline, type MyFloating, getNextStepKey, getNextStepValues, type Registration } from './model.ts'

export function RegistrationPage() {
  const t = useT()
  const { me } = useSession()
  const request = useOperation(getMyFloating, {}, { enabled: me.member !== null })
  // A floating member's data is always cached. Offline with no cached data means not registered, so offer the form.
  const isOfflineWithoutData = request.data === undefined && request.error?.code === 'OFFLINE'
  return (
    <Page title={t('mobile.floating.title')} back="/me">
      {me.member === null ? (
        <Empty text={t('mobile.floating.noMember')} />
      ) : (
        <>
          <QueuedFloatingCommands />
          {isOfflineWithoutData ? (
            <RegistrationContent
              my={{ registration: null, homeId: me.member.organisationId, homeName: me.member.organisationName, contacts: [] }}
            />
          ) : (
            <QueryBoundary request={request}>{(my) => <RegistrationContent my={my} />}</QueryBoundary>
          )}
        </>
      )}
    </Page>
  )
}

/** Lists registrations and steps that wait in the outbox. */
export function QueuedFloatingCommands() {
  const t = useT()
  const { waiting } = useSync()
  const queued = waiting.filter(({ operation }) => operation === registerMyself.id || operation === takeMyStep.id)
  return queued.map(({ id, operation, body }) => (
    <p key={id} className="card wait" role="status">
      {t('mobile.floating.written', {
        what:
          operation === registerMyself.id
            ? t('mobile.floating.title')
            : t(dynamicKey(`mobile.floating.step.${(body as { action: string }).action}`)),
      })}
    </p>
  ))
}

function RegistrationContent({ my }: { my: MyFloating }) {
  const t = useT()
  const { waiting } = useSync()
  const sending = useIsSaving()
  const [wantsNewRegistration, setWantsNewRegistration] = useState<boolean>()
  const rejected = useRejectedCommand(registerMyself)
  const { registration } = my
  const isRegisteringAgain = wantsNewRegistration ?? (rejected !== undefined && registration !== null && !isAway(registration.state))
  if (registration === null || isRegisteringAgain) {
    // Hide the form if a registration is already queued. While it is being sent, keep the form until the response arrives.
    if (!sending && waiting.some(({ operation }) => operation === registerMyself.id)) return null
    return (
      <>
        <p className="quiet">{t('mobile.floating.about')}</p>
        <RegistrationForm my={my} onDone={() => setWantsNewRegistration(false)} />
        <FloatingLinks away={false} />
      </>
    )
  }
  return (
    <>
      <StatusCard registration={registration} />
      {isAway(registration.state) ? (
        <>
          <MemberActions my={my} registration={registration} />
          <Deadlines clocks={registration.clocks} />
        </>
      ) : (
        <button type="button" className="button outline wide" onClick={() => setWantsNewRegistration(true)}>
          {t('mobile.floating.again')}
        </button>
      )}
      <FloatingLinks away />
      <RegistrationDetails registration={registration} />
      <RegistrationHistory registration={registration} />
    </>
  )
}

/** Shows the registration status and the next step. */
function StatusCard({ registration }: { registration: Registration }) {
  const t = useT()
  const localize = useLocalize()
  const isLargeText = useLargeText()
  const state = localize(floatStateLabels[registration.state])
  const next = t(`mobile.floating.next.${getNextStepKey(registration)}`, getNextStepValues(registration))
  return (
    <section className={`card ${registration.state === 'LOST_CONTACT' ? 'late-edge' : 'ok-edge'}`} aria-label={t('mobile.floating.state')}>
      <p className="lead floating-state">{state}</p>
      <p>{next}</p>
      {getNextStepKey(registration) === 'LETTER' && <LetterButton />}
      {isLargeText && <ReadAloud text={[state, next].join('。')} />}
    </section>
  )
}

/** Button to share or download the letter of membership (党员证明信). */
function LetterButton() {
  const t = useT()
  const { take, taking, problem } = useFileDownload(() => callForFile(getMyLetter, {}), canShare() ? shareFile : saveToDownloads)
  return (
    <>
      <button type="button" className="button" disabled={taking !== undefined} onClick={() => take('')}>
        {t('mobile.floating.letter')}
      </button>
      <ErrorMessage problem={problem} />
    </>
  )
}

/** Buttons for the steps that the member may take now. */
function MemberActions({ my, registration }: { my: MyFloating; registration: Registration }) {
  const t = useT()
  const [chosen, setOpen] = useState<'MOVE' | 'REPORT_BACK' | 'CHANGE' | 'BACK' | null>()
  const close = () => setOpen(null)
  // Reopen the form of a rejected command until the user closes it.
  const changed = useRejectedCommand(registerMyself, { registrationId: registration.id })
  const step = useRejectedCommand(takeMyStep, { registrationId: registration.id })?.body.action
  const rejected = changed !== undefined ? 'CHANGE' : step === 'MOVE' || step === 'REPORT_BACK' ? step : null
  const open = chosen === undefined ? rejected : chosen
  const { waiting } = useSync()
  // Do not offer a step that is already queued in the outbox.
  const queuedActions = waiting
    .filter(({ operation }) => operation === takeMyStep.id)
    .map(({ body }) => (body as { action: string }).action)
  const allowedActions = registration.may.filter((action) => !queuedActions.includes(action))
  const isNew = registration.state === 'REGISTERED_OUT'
  const buttonSteps = [
    allowedActions.includes('REPORT_BACK') && 'REPORT_BACK',
    allowedActions.includes('MOVE') && 'MOVE',
    isNew ? 'CHANGE' : 'BACK',
  ] as const
  if (open === 'CHANGE') return <RegistrationForm my={my} before={registration} onDone={close} />
  return (
    <>
      <div className="acts">
        {allowedActions.includes('REPORT_IN') && (
          <Link href="/floating/hosts" className="button">
            {t('mobile.floating.findHost')}
          </Link>
        )}
        {buttonSteps.map(
          (buttonStep) =>
            buttonStep && (
              <button
                key={buttonStep}
                type="button"
                className="button outline"
                aria-haspopup={buttonStep === 'CHANGE' ? undefined : 'dialog'}
                onClick={() => setOpen(buttonStep)}
              >
                {t(`mobile.floating.step.${buttonStep}`)}
              </button>
            ),
        )}
        {allowedActions.includes('REPORT_BACK') && (
          <Link href="/services/transfer/apply" className="button outline">
            {t('mobile.floating.step.TRANSFER')}
          </Link>
        )}
      </div>
      {open === 'BACK' && <ReturnDateSheet registration={registration} onClose={close} />}
      {(open === 'MOVE' || open === 'REPORT_BACK') && <StepSheet key={open} registration={registration} way={open} onClose={close} />}
    </>
  )
}

/** Lists deadlines, each with the required action, the due date and a link to its rule. */
function Deadlines({ clocks }: { clocks: readonly FloatingDeadline[] }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const [explained, setExplained] = useState<FloatingDeadline>()
  if (clocks.length === 0) return null
  return (
    <section aria-labelledby="dated">
      <h2 id="dated">{t('mobile.floating.clocks')}</h2>
      <ul className="verdicts">
        {sortByUrgency(clocks).map((clock) => (
          <li key={clock.ruleId} className={clock.late ? 'card late-edge' : 'card'}>
            <div className="apart">
              <b>
                {clock.late && <i aria-hidden="true">! </i>}
                {t(clock.late ? 'mobile.floating.late' : 'mobile.duty.by', { day: formatShortDay(clock.dueOn, language) })}
              </b>
              <button type="button" className="text" onClick={() => setExplained(clock)}>
                {t('mobile.duty.why')}
              </button>
            </div>
            <p>{localize(clock.sentence)}</p>
          </li>
        ))}
      </ul>
      {explained !== undefined && (
        <RuleSheet ruleId={explained.ruleId} sentence={explained.sentence} onClose={() => setExplained(undefined)} />
      )}
    </section>
  )
}

/** Links to the other floating member pages. */
function FloatingLinks({ away }: { away: boolean }) {
  const t = useT()
  const awayLinks = [
    { href: '/pass', name: t('mobile.pass.title') },
    { href: '/floating/month', name: t('mobile.floating.month.title') },
    { href: `/floating/year/${thisYear()}`, name: t('mobile.floating.year.title') },
  ]
  return <LinkList rows={[...(away ? awayLinks : []), { href: '/floating/hosts', name: t('mobile.floating.hosts.title') }]} />
}

/** Shows the stored registration. Home and host see the same data. */
function RegistrationDetails({ registration }: { registration: Registration }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { destination, destinationName, hostName, branchName } = registration
  return (
    <section aria-labelledby="about-out">
      <h2 id="about-out">{t('mobile.floating.onRecord')}</h2>
      <div className="card">
        {registration.imported === true && <span className="tag">{t('shared.imported')}</span>}
        <Facts
          rows={[
            [t('mobile.floating.host'), hostName === '' && isAway(registration.state) ? t('mobile.floating.noHost') : hostName],
            [t('mobile.floating.branch'), branchName === hostName ? '' : branchName],
            [t('mobile.floating.home'), registration.homeName],
            [t('mobile.floating.contact'), registration.contactName],
            [t('mobile.floating.why'), t(floatReasons.words[registration.reason])],
            [t('mobile.floating.to'), [destinationName, destination.unit].filter((part) => part !== '').join('，')],
            [t('mobile.floating.where'), t(destination.fixed ? 'mobile.floating.form.fixedYes' : 'mobile.floating.form.fixedNo')],
            [t('mobile.floating.outOn'), formatDate(registration.outOn, language)],
            [t('mobile.floating.back'), registration.expectedBackOn === null ? '' : formatDate(registration.expectedBackOn, language)],
            [t('mobile.floating.reportedOn'), registration.reportedOn === null ? '' : formatDate(registration.reportedOn, language)],
          ]}
        />
        {registration.advice.map(({ ruleId, sentence }) => (
          <p key={ruleId} className="quiet">
            {localize(sentence)}
          </p>
        ))}
        <p className="note">{t('mobile.floating.same')}</p>
      </div>
    </section>
  )
}

export function RegistrationHistory({ registration }: { registration: Registration }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const entries = registration.entries.toSorted((one, other) => other.at.localeCompare(one.at))
  return (
    <section aria-labelledby="history">
      <h2 id="history">{t('mobile.floating.history')}</h2>
      <ol className="card dated">
        {entries.map((entry) => (
          <li key={entry.id}>
            <time dateTime={entry.on}>{formatShortDay(entry.on, language)}</time>
            <p>
              <b>{localize(floatSteps[entry.action])}</b> <span className="quiet">{entry.byName}</span>
              {entry.how !== '' && <small>{t(dynamicKey(`mobile.floating.how.${entry.how}`))}</small>}
              {entry.note !== '' && <small className="prose">{entry.note}</small>}
            </p>
          </li>
        ))}
        <li>
          <time dateTime={registration.outOn}>{formatShortDay(registration.outOn, language)}</time>
          <p>
            <b>{t('mobile.floating.title')}</b>
          </p>
        </li>
      </ol>
    </section>
  )
}
