/** Detail pane of a registration, for both home and host: destination, deadlines, available steps, the pass and the history. */
import { Button } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { floatReasons, floatSides, getRegistration } from '#contract/party-life/floating'
import { isAway } from '#rules'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { RuleExplanation } from '../../ui/list/RuleExplanation.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { DepartureForm } from './DepartureForm.tsx'
import { RegistrationDocuments } from './RegistrationDocuments.tsx'
import { PassPart } from './PassPart.tsx'
import { pathToLedger, type Side } from './sections.ts'
import { RegistrationSteps } from './RegistrationSteps.tsx'
import { type Registration, stateTones, useAreaLabel, useFloatingLabels } from './labels.ts'

interface RegistrationPaneProps {
  organisation: Organisation
  registrationId: string
  /** Whether the viewer is the home (`OUT`) or the host (`IN`). */
  side: Side
  /** Called when the registration is no longer visible to this organisation. */
  onGone: () => void
}

export function RegistrationPane({ organisation, registrationId, side, onGone }: RegistrationPaneProps) {
  const [changing, setChanging] = useState(false)
  const request = useOperation(getRegistration, { params: { organisationId: organisation.id, registrationId } })
  return (
    <QueryBoundary request={request}>
      {(registration) =>
        changing ? (
          <DepartureForm
            organisationId={organisation.id}
            registrationId={registration.id}
            before={registration}
            onDone={() => setChanging(false)}
          />
        ) : (
          <RegistrationDetails
            organisation={organisation}
            registration={registration}
            side={side}
            onChange={() => setChanging(true)}
            onGone={onGone}
          />
        )
      }
    </QueryBoundary>
  )
}

interface RegistrationDetailsProps {
  organisation: Organisation
  registration: Registration
  side: Side
  onChange: () => void
  onGone: () => void
}

function RegistrationDetails({ organisation, registration, side, onChange, onGone }: RegistrationDetailsProps) {
  const t = useT()
  const localize = useLocalize()
  const may = usePermission()
  const language = useLanguage()
  const labels = useFloatingLabels()
  const area = useAreaLabel()
  const organisationId = organisation.id
  const { destination } = registration
  const away = isAway(registration.state)
  const canEdit = side === 'OUT' && away && may('write:floating')
  const day = (value: string | null) => (value === null ? null : formatDate(value, language))
  return (
    <div className="stack">
      <p className="member-name">
        <b>{registration.name}</b> <StatusBadge tone={stateTones[registration.state]}>{labels.state(registration.state)}</StatusBadge>
        {registration.imported === true && <span className="tag">{t('shared.imported')}</span>}
      </p>
      {registration.toTry.length > 0 && (
        <section className="card late-edge" aria-label={t('console.floating.toTry')}>
          <h3>{t('console.floating.toTry')}</h3>
          <ul className="effects points">
            {registration.toTry.map(({ kind, sentence }) => (
              <li key={kind}>{localize(sentence)}</li>
            ))}
          </ul>
        </section>
      )}
      {canEdit && registration.contactId === null && (
        <div className="buttons">
          <Button type={registration.may.includes('ISSUE') ? 'default' : 'primary'} onClick={onChange}>
            {t('console.floating.nameContact')}
          </Button>
        </div>
      )}
      <RegistrationSteps
        organisation={organisation}
        registration={registration}
        onTaken={(action) => side === 'IN' && action === 'MOVE' && onGone()}
      />
      <DescriptionList
        facts={[
          [t('console.floating.homeBranch'), registration.homeName],
          [t('console.floating.contact'), registration.contactName],
          [t('console.floating.destination'), area(destination.areaCode, registration.destinationName)],
          [t('console.floating.unit'), destination.unit],
          [t('console.floating.fixed'), t(destination.fixed ? 'console.floating.isFixed' : 'console.floating.notFixed')],
          [t('console.floating.reason'), t(floatReasons.words[registration.reason])],
          [t('console.floating.outOn'), day(registration.outOn)],
          [t('console.floating.expectedBackOn'), day(registration.expectedBackOn)],
          [t('console.floating.host'), registration.hostName],
          [t('console.floating.inBranch'), registration.branchName],
          registration.reportedOn !== null && [t('console.floating.reportedOn'), day(registration.reportedOn)],
          [t('console.floating.phone'), registration.phoneMasked],
          registration.note !== '' && [t('console.floating.note'), registration.note],
        ]}
      />
      {canEdit && (
        <div className="buttons">
          <Button onClick={onChange}>{t('console.floating.change')}</Button>
        </div>
      )}
      <Deadlines registration={registration} />
      {registration.advice.length > 0 && (
        <section aria-labelledby="float-advice">
          <h3 id="float-advice">{t('console.floating.advice')}</h3>
          {registration.advice.map(({ ruleId, sentence }) => (
            <div key={ruleId}>
              <p>{localize(sentence)}</p>
              <RuleExplanation ruleId={ruleId} />
            </div>
          ))}
        </section>
      )}
      <PassPart registration={registration} />
      <section aria-labelledby="float-papers">
        <h3 id="float-papers">{t('console.floating.papers')}</h3>
        <ul className="buttons">
          <li>
            <Link href={pathToLedger(organisationId, side, registration.id)}>{t('console.floating.toLedger')}</Link>
          </li>
          {side === 'OUT' && may('write:floating') && <RegistrationDocuments organisationId={organisationId} registration={registration} />}
        </ul>
      </section>
      <section aria-labelledby="float-history">
        <h3 id="float-history">{t('console.floating.history')}</h3>
        {registration.entries.length === 0 && <p className="quiet">{t('console.floating.historyNone')}</p>}
        <ol className="dated">
          {registration.entries.map((entry) => (
            <li key={entry.id}>
              <time>{formatDate(entry.on, language)}</time>
              <div>
                <b>{labels.step(entry.action)}</b>
                {entry.how !== '' && <span> {labels.how(entry.how)}</span>}
                {entry.note !== '' && <p className="prose">{entry.note}</p>}
                <p className="quiet">
                  {t('console.floating.entryBy', {
                    side: t(floatSides.words[entry.side]),
                    name: entry.byName,
                    time: formatDateTime(entry.at, language),
                  })}
                </p>
              </div>
            </li>
          ))}
        </ol>
      </section>
    </div>
  )
}

/** Lists the deadlines, each with its article. */
function Deadlines({ registration: { clocks } }: { registration: Registration }) {
  const t = useT()
  const localize = useLocalize()
  const labels = useFloatingLabels()
  if (clocks.length === 0) return null
  return (
    <section aria-labelledby="float-clocks">
      <h3 id="float-clocks">{t('console.floating.clocks')}</h3>
      <ul className="lined">
        {clocks.map((clock) => {
          const { text, tone } = labels.when(clock)
          return (
            <li key={clock.ruleId}>
              <p>
                <b>{labels.clock(clock.ruleId)}</b> <StatusBadge tone={tone}>{text}</StatusBadge>
              </p>
              <p className="quiet">{localize(clock.sentence)}</p>
              <RuleExplanation ruleId={clock.ruleId} />
            </li>
          )
        })}
      </ul>
    </section>
  )
}
